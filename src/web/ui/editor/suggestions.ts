/** When the editor suggests, and whether Enter accepts. Tab always does. */
import { isProgram } from "./programs/program-help";

export interface SuggestionOptions {
    acceptSuggestionOnEnter: "smart" | "off";
    wordBasedSuggestions: "currentDocument" | "matchingDocuments" | "off";
    quickSuggestions: { other: boolean; comments: boolean; strings: boolean };
}

/** A line of prose often ends with the start of a longer word in the same file. */
const PROSE = ["markdown", "plaintext", "html"];

/** These hold sentences too, and get their suggestions from a schema. */
const WITHOUT_WORDS = ["markdown", "yaml"];

export const suggestionOptions = (language: string): SuggestionOptions => ({
    // "smart": after a word that is typed out, Enter starts a line even if the word is suggested
    acceptSuggestionOnEnter: PROSE.includes(language) ? "off" : "smart",
    wordBasedSuggestions: isProgram(language)
        ? "matchingDocuments"
        : WITHOUT_WORDS.includes(language)
          ? "off"
          : "currentDocument",
    // most values in YAML are strings to Monaco, and they are what its schemas know
    quickSuggestions: { other: true, comments: false, strings: language === "yaml" },
});
