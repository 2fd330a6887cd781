/**
 * JSON: colours and syntax errors. Monaco's own service for it would load every feature of the editor, wanted or not,
 * with the first such file.
 */
import { parse, printParseErrorCode, type ParseError } from "jsonc-parser";
import type * as Monaco from "monaco-editor/editor/editor.api";
import { markProblems, rangeBetween } from "./problems";

const LANGUAGE = "json";

const grammar: Monaco.languages.IMonarchLanguage = {
    tokenizer: {
        root: [
            [/"(\\.|[^"\\])*"(?=\s*:)/, "variable"],
            [/"(\\.|[^"\\])*"/, "string"],
            [/-?\d+(\.\d+)?([eE][-+]?\d+)?/, "number"],
            [/\b(true|false|null)\b/, "keyword"],
            [/[{}[\]]/, "@brackets"],
            [/[,:]/, "delimiter"],
        ],
    },
};

const configuration: Monaco.languages.LanguageConfiguration = {
    brackets: [
        ["{", "}"],
        ["[", "]"],
    ],
    autoClosingPairs: [
        { open: "{", close: "}" },
        { open: "[", close: "]" },
        { open: '"', close: '"', notIn: ["string"] },
    ],
};

/** "PropertyNameExpected" -> "Property name expected." */
const inWords = ({ error }: ParseError): string =>
    `${printParseErrorCode(error).replace(/(?<=[a-z])[A-Z]/g, letter => ` ${letter.toLowerCase()}`)}.`;

export function serveJson(monaco: typeof Monaco): void {
    monaco.languages.register({ id: LANGUAGE, aliases: ["JSON"] });
    monaco.languages.setLanguageConfiguration(LANGUAGE, configuration);
    monaco.languages.setMonarchTokensProvider(LANGUAGE, grammar);
    markProblems(monaco, LANGUAGE, "jsonc-parser", (text, model) => {
        const errors: ParseError[] = [];
        parse(text, errors, { disallowComments: true });
        return errors.map(error => ({
            ...rangeBetween(model, error.offset, error.offset + Math.max(1, error.length)),
            message: inWords(error),
            severity: monaco.MarkerSeverity.Error,
        }));
    });
}
