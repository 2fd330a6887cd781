/** The child process of pyodide.ts. It loads no packages and mounts no folder of the host. */
import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { setFlagsFromString } from "node:v8";
import { loadPyodide } from "pyodide";
import type { PyBuffer, PyDict } from "pyodide/ffi";
import { messageOf } from "../../../shared/errors";
import type { PythonRequest, PythonResponse, PythonScript, PythonSource } from "./messages";

// By default V8 optimises much code that only Python's start runs, which costs more than it saves.
setFlagsFromString("--wasm-tiering-budget=30000000");

// A fixed seed makes the order of sets, and so the output, the same in every build.
const pyodide = await loadPyodide({ env: { PYTHONHASHSEED: "0", PYTHONDONTWRITEBYTECODE: "1" } });
// Emscripten's own types are global, and would show in all code for Node
const fileSystem = pyodide.FS as {
    mkdirTree(path: string): void;
    writeFile(path: string, content: Uint8Array): void;
    readFile(path: string): Uint8Array;
};
const globals = pyodide.toPy({}) as PyDict;
pyodide.runPython(await readFile(new URL("./bytecode.py", import.meta.url), "utf8"), { globals });
const bytecodeOf = pyodide.runPython("lambda path, source, lazy: bytecode_of(path, source.to_bytes(), lazy)", {
    globals,
}) as (path: string, source: Uint8Array, lazy: boolean) => PyBuffer | undefined;

/** Pyodide recognises a buffer by its class, which rules out Node's Buffer. */
const plain = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);

function compile({ path, source, lazyAnnotations = false }: PythonSource): Uint8Array | undefined {
    const code = bytecodeOf(path, plain(source), lazyAnnotations);
    const bytes = code?.toJs() as Uint8Array | undefined;
    code?.destroy();
    return bytes;
}

function runScript({ files, argv, output }: PythonScript): Uint8Array {
    for (const [path, content] of files) {
        fileSystem.mkdirTree(posix.dirname(path));
        fileSystem.writeFile(path, plain(content));
    }
    fileSystem.mkdirTree(posix.dirname(output));
    pyodide.runPython(`
import sys
sys.argv = ${JSON.stringify(argv)}
with open(sys.argv[0], "rb") as script:
    code = compile(script.read(), sys.argv[0], "exec")
exec(code, {"__name__": "__main__", "__file__": sys.argv[0]})`);
    return fileSystem.readFile(output);
}

function respond(request: PythonRequest): PythonResponse {
    try {
        const results = request.kind === "compile" ? request.sources.map(compile) : [runScript(request.script)];
        return { kind: "done", results };
    } catch (thrown) {
        return { kind: "failed", message: messageOf(thrown) };
    }
}

const send = (response: PythonResponse): void => void process.send!(response);

process.on("message", (request: PythonRequest) => send(respond(request)));
send({ kind: "started", version: pyodide.runPython(`import sys; "%d.%d" % sys.version_info[:2]`) as string });
