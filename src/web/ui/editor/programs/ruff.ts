/** Ruff checks and formats Python. */
import instantiate, { PositionEncoding, Workspace, type Diagnostic } from "@astral-sh/ruff-wasm-web";
import type { FindProblems } from "./problem";

/** Undefined names, also in `__all__`, and locals that are read before they are assigned. */
const NAME_RULES = ["F821", "F822", "F823"];

/** The newest, so that no valid syntax is marked, whichever image runs the program. */
const TARGET = "py314";

let loading: Promise<unknown> | undefined;

/**
 * The package's own initialisation makes a second instance if it is called again before it has ended. That one replaces
 * the first, and a `Workspace` of the first then points into the wrong memory.
 */
export async function init(): Promise<void> {
    await (loading ??= instantiate().catch((thrown: unknown) => {
        loading = undefined; // the next use tries again
        throw thrown;
    }));
}

async function workspace(settings: object): Promise<Workspace> {
    await init();
    return new Workspace({ "target-version": TARGET, ...settings }, PositionEncoding.Utf16);
}

export async function pythonProblems(): Promise<FindProblems> {
    const ruff = await workspace({ lint: { select: NAME_RULES } });
    return text =>
        (ruff.check(text) as Diagnostic[]).map(({ code, message, start_location: start, end_location: end }) => ({
            kind: NAME_RULES.includes(code ?? "") ? "name" : "syntax",
            message,
            startLineNumber: start.row,
            startColumn: start.column,
            endLineNumber: end.row,
            endColumn: end.column,
        }));
}

export async function formatPython(text: string, indentWidth: number, withSpaces: boolean): Promise<string> {
    const ruff = await workspace({
        // a newer target would rewrite code into syntax that the image's Python lacks
        "target-version": "py310",
        "indent-width": indentWidth,
        format: { "indent-style": withSpaces ? "space" : "tab" },
    });
    try {
        return ruff.format(text);
    } finally {
        ruff.free();
    }
}
