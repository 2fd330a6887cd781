/**
 * The guest's Python cannot run on every host, so Pyodide does its work in the build. It is CPython compiled to
 * WebAssembly, and all releases of one minor version share a bytecode format on every CPU. It runs in a
 * child process, which leaves the other stages their thread and returns its memory at the end.
 */
import { fork } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { tailOf } from "../stage-runner/program";
import type { PythonRequest, PythonResponse, PythonScript, PythonSource } from "./messages";

export interface Python {
    /** Such as "3.13". */
    version: string;
    /** The .pyc file of each source, which is never checked against it; undefined for invalid Python. */
    compile(sources: readonly PythonSource[]): Promise<(Uint8Array | undefined)[]>;
    /** Resolves to the script's output file. What the script changes in the interpreter stays changed. */
    run(script: PythonScript): Promise<Uint8Array>;
}

interface Context {
    log: string;
    signal?: AbortSignal;
}

/**
 * Runs `job` with a Python of the guest's `version`, which takes one request at a time. Rejects with
 * "image.python-version" or "image.python".
 */
export async function withPython<T>(
    version: string,
    { log, signal }: Context,
    job: (python: Python) => Promise<T>,
): Promise<T> {
    signal?.throwIfAborted();
    const output = openSync(log, "a");
    const child = fork(fileURLToPath(new URL("./pyodide-process.ts", import.meta.url)), {
        cwd: root,
        execArgv: ["--import", "tsx"],
        serialization: "advanced",
        stdio: ["ignore", output, output, "ipc"],
        signal,
    });
    closeSync(output);
    const failure = (what: string): DrydockError =>
        new DrydockError("image.python", `Pyodide failed: ${what}`, `The full log: ${log}`);
    const gone = new Promise<PythonResponse>(resolve => {
        child.on("error", ({ message }) => resolve({ kind: "failed", message }));
        child.on("exit", (code, by) =>
            resolve({ kind: "failed", message: `it exited with ${by ?? `status ${code}`}.\n${tailOf(log)}` }),
        );
    });
    async function nextResponse(): Promise<Exclude<PythonResponse, { kind: "failed" }>> {
        const response = await Promise.race([
            new Promise<PythonResponse>(resolve => child.once("message", resolve)),
            gone,
        ]);
        signal?.throwIfAborted();
        if (response.kind === "failed") throw failure(response.message);
        return response;
    }
    async function ask(request: PythonRequest): Promise<(Uint8Array | undefined)[]> {
        child.send(request);
        const response = await nextResponse();
        if (response.kind !== "done") throw failure("it responded out of turn.");
        return response.results;
    }

    try {
        const started = await nextResponse();
        if (started.kind !== "started") throw failure("it responded out of turn.");
        if (started.version !== version)
            throw new DrydockError(
                "image.python-version",
                `The image has Python ${version}, but Pyodide, which compiles its bytecode, is Python ${started.version}.`,
                `Set "pyodide" in package.json to a release that has Python ${version}.`,
            );
        return await job({
            version,
            compile: sources => ask({ kind: "compile", sources }),
            run: async script => (await ask({ kind: "run", script }))[0]!,
        });
    } finally {
        child.kill();
    }
}

/** Where Python looks for the bytecode of a source file (PEP 3147). */
export const bytecodePath = (source: string, version: string): string =>
    source.replace(/([^/]*)\.py$/, `__pycache__/$1.cpython-${version.replace(".", "")}.pyc`);
