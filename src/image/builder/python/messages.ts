/** What the builder and its Pyodide process say to each other. Paths are those of the guest. */

export interface PythonSource {
    /** The name that tracebacks show. */
    path: string;
    source: Uint8Array;
    /** Compiles it as if it began with `from __future__ import annotations`. */
    lazyAnnotations?: boolean;
}

export interface PythonScript {
    /** Pyodide's file system is in memory, and has only these files besides its own. */
    files: ReadonlyMap<string, Uint8Array>;
    /** The script, which is one of `files`, and its arguments. */
    argv: readonly string[];
    /** The file that the script writes. */
    output: string;
}

export type PythonRequest =
    { kind: "compile"; sources: readonly PythonSource[] } | { kind: "run"; script: PythonScript };

export type PythonResponse =
    | { kind: "started"; version: string }
    | { kind: "done"; results: (Uint8Array | undefined)[] }
    | { kind: "failed"; message: string };
