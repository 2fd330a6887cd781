/** nginx's configuration language, which Monaco does not know: directives, blocks, variables, quoted text. */
import type * as Monaco from "monaco-editor/editor/editor.api";

const configuration: Monaco.languages.LanguageConfiguration = {
    comments: { lineComment: "#" },
    brackets: [["{", "}"]],
    autoClosingPairs: [
        { open: "{", close: "}" },
        { open: '"', close: '"' },
        { open: "'", close: "'" },
    ],
};

/** A directive's name comes first in its statement; its arguments follow until ";" or a block. */
const grammar: Monaco.languages.IMonarchLanguage = {
    tokenizer: {
        root: [
            [/\s+/, ""],
            [/#.*$/, "comment"],
            [/[{};]/, "delimiter"],
            [/[^\s;{}#]+/, { token: "keyword", next: "@arguments" }],
        ],
        arguments: [
            [/\s+/, ""],
            [/#.*$/, "comment"],
            [/[;{}]/, { token: "delimiter", next: "@pop" }],
            [/"(\\.|[^"\\])*"|'(\\.|[^'\\])*'/, "string"],
            [/\$\{?\w+\}?/, "variable"],
            [/\d+(\.\d+)?[kmgsdhwy]*(?=[\s;])/i, "number"],
            [/\b(on|off)(?=[\s;])/, "type"],
            [/[^\s;{}$"']+/, ""],
            [/./, ""],
        ],
    },
};

export function serveNginx(monaco: typeof Monaco): void {
    monaco.languages.register({ id: "nginx", aliases: ["nginx"] });
    monaco.languages.setLanguageConfiguration("nginx", configuration);
    monaco.languages.setMonarchTokensProvider("nginx", grammar);
}
