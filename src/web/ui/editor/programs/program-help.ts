/** Marks syntax errors and undefined names. A language's library is loaded with its first file. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { markProblems } from "../problems";
import type { FindProblems } from "./problem";

const loaders: Readonly<Record<string, () => Promise<FindProblems>>> = {
    python: async () => (await import("./ruff")).pythonProblems(),
    javascript: async () => (await import("./javascript")).javascriptProblems,
};

/** Characters. A longer file is generated, and checking it would hold up typing. */
const LONGEST = 200_000;

const started = new Set<string>();

export const isProgram = (language: string): boolean => Object.hasOwn(loaders, language);

export function helpWithProgram(monaco: typeof Monaco, language: string): void {
    if (!isProgram(language) || started.has(language)) return;
    started.add(language);
    const { Error: error, Warning: warning } = monaco.MarkerSeverity;
    loaders[language]!().then(
        find =>
            markProblems(monaco, language, language, text =>
                (text.length > LONGEST ? [] : find(text)).map(({ kind, ...marker }) => ({
                    ...marker,
                    severity: kind === "syntax" ? error : warning,
                })),
            ),
        (thrown: unknown) => {
            started.delete(language); // the next file tries again
            console.warn(`The checks for ${language} could not be loaded.`, thrown);
        },
    );
}
