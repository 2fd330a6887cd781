/** What an import did that its author must know: left out, missing, made up, or written in another way. */
import type { DrydockError } from "../../shared/errors";

export interface ImportNote {
    /** Path below the source folder. */
    file: string;
    /** from 1 */ line: number;
    /**
     * "import.left-out": it has no counterpart here. "import.missing": the source names it but lacks it. "import.made-up": the
     * lesson format asks for it and the source has none. "import.changed": it says the same in another way. "import.no-image":
     * the sandbox lacks the image. "import.needs-kubernetes": the lesson got a cluster. "import.skipped": a whole scenario or
     * Labspace became no lesson.
     */
    code:
        | "import.left-out"
        | "import.missing"
        | "import.made-up"
        | "import.changed"
        | "import.no-image"
        | "import.needs-kubernetes"
        | "import.skipped";
    message: string;
    advice: string;
}

/** Where something stands in the source. */
export interface Place {
    file: string;
    line: number;
}

export class ImportReport {
    readonly #notes = new Map<string, ImportNote>();

    /** The same thing said twice of one line counts once. */
    add(code: ImportNote["code"], { file, line }: Place, message: string, advice: string): void {
        this.#notes.set(`${file}\0${line}\0${code}\0${message}`, { file, line, code, message, advice });
    }

    /** An error about `file` that stops nothing else. `outcome`: a sentence without its full stop. */
    addError(code: ImportNote["code"], file: string, outcome: string, { message, advice }: DrydockError): void {
        const [, line, rest] = (message.startsWith(file) && /^:(\d+): (.*)$/s.exec(message.slice(file.length))) || [];
        this.add(code, { file, line: Number(line ?? 1) }, `${outcome}. ${rest ?? message}`, advice);
    }

    addAll(other: ImportReport): void {
        for (const [key, note] of other.#notes) this.#notes.set(key, note);
    }

    /** By file, then line. */
    get notes(): ImportNote[] {
        return [...this.#notes.values()].sort((one, other) =>
            one.file < other.file ? -1 : one.file > other.file ? 1 : one.line - other.line,
        );
    }
}
