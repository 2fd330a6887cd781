/**
 * JSON: colours and syntax errors. Monaco's own service for it would load every feature of the editor, wanted or not,
 * with the first such file.
 */
import { parse, printParseErrorCode, type ParseError } from "jsonc-parser";
import type * as Monaco from "monaco-editor/editor/editor.api";
import { msg, type Message } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";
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

const PROBLEMS: Record<ReturnType<typeof printParseErrorCode>, Message> = {
    InvalidSymbol: msg("Invalid symbol."),
    InvalidNumberFormat: msg("Invalid number format."),
    PropertyNameExpected: msg("Property name expected."),
    ValueExpected: msg("Value expected."),
    ColonExpected: msg("Colon expected."),
    CommaExpected: msg("Comma expected."),
    CloseBraceExpected: msg("Close brace expected."),
    CloseBracketExpected: msg("Close bracket expected."),
    EndOfFileExpected: msg("End of file expected."),
    InvalidCommentToken: msg("Invalid comment token."),
    UnexpectedEndOfComment: msg("Unexpected end of comment."),
    UnexpectedEndOfString: msg("Unexpected end of string."),
    UnexpectedEndOfNumber: msg("Unexpected end of number."),
    InvalidUnicode: msg("Invalid unicode."),
    InvalidEscapeCharacter: msg("Invalid escape character."),
    InvalidCharacter: msg("Invalid character."),
    "<unknown ParseErrorCode>": msg("Invalid JSON."),
};

export function serveJson(monaco: typeof Monaco): void {
    monaco.languages.register({ id: LANGUAGE, aliases: ["JSON"] });
    monaco.languages.setLanguageConfiguration(LANGUAGE, configuration);
    monaco.languages.setMonarchTokensProvider(LANGUAGE, grammar);
    markProblems(monaco, LANGUAGE, "jsonc-parser", (text, model) => {
        const errors: ParseError[] = [];
        parse(text, errors, { disallowComments: true });
        return errors.map(error => ({
            ...rangeBetween(model, error.offset, error.offset + Math.max(1, error.length)),
            message: translate(PROBLEMS[printParseErrorCode(error.error)]),
            severity: monaco.MarkerSeverity.Error,
        }));
    });
}
