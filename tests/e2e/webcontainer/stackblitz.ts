/**
 * Plays stackblitz.com for @webcontainer/api: serves the frame that the package opens, and runs the programs with this
 * computer's Node.js. It speaks the protocol of the package's pinned version (its dist/index.js), which has no
 * documentation.
 */
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buffer, json } from "node:stream/consumers";
import { makeCertificate } from "../../browser/certificate";

const comlink = readFileSync(
    resolve(import.meta.dirname, "../../../node_modules/@webcontainer/api/dist/vendor/index.js"),
    "utf8",
);

/** Like the real one, it works only if the browser isolates it, which depends on the page around it. */
const frame = `<!doctype html><script type="module">
    import { Comlink } from "/comlink.js";
    const { proxy } = Comlink;
    const send = (path, body) => fetch(path, { method: "POST", body });
    const runtime = {
        fs: () => proxy({}),
        previewScript: () => proxy({}),
        runtimeInfo: () => ({ path: "/bin", cwd: "/home/project" }),
        loadFiles: async tree => void (await send("/files", tree)),
        async run({ command, args }, _stdout, _stderr, print) {
            const { body } = await send("/run", JSON.stringify([command, ...args]));
            const end = (async () => {
                for await (const bytes of body) await print(bytes);
                await print(null);
                return (await fetch("/status")).json();
            })();
            return proxy({ onExit: end });
        },
    };
    const { port1, port2 } = new MessageChannel();
    Comlink.expose({ build: () => proxy(runtime) }, port1);
    if (crossOriginIsolated) parent.postMessage({ type: "init" }, "*", [port2]);
</script>`;

/** The package's form of a tree: folders have "d", files "f" with their content "c". */
interface Tree {
    d: Record<string, Tree | { f: { c: string } }>;
}

function write(folder: string, tree: Tree): void {
    for (const [name, entry] of Object.entries(tree.d)) {
        const path = join(folder, name);
        if ("f" in entry) writeFileSync(path, entry.f.c);
        else write((mkdirSync(path, { recursive: true }), path), entry);
    }
}

export interface StackBlitz {
    port: number;
    /** Host and path of each request. */
    asked: string[];
    close(): void;
}

export async function playStackBlitz(): Promise<StackBlitz> {
    const own = mkdtempSync(join(tmpdir(), "drydock-stackblitz-"));
    const project = join(own, "project");
    mkdirSync(project);
    const asked: string[] = [];
    let status: number | null = null;

    async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
        const path = request.url!.split("?", 1)[0]!;
        asked.push(`${request.headers.host}${path}`);
        response.setHeader("Cross-Origin-Embedder-Policy", "require-corp");
        response.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
        if (path === "/headless") response.setHeader("Content-Type", "text/html").end(frame);
        else if (path === "/comlink.js") response.setHeader("Content-Type", "text/javascript").end(comlink);
        else if (path === "/status") response.end(String(status));
        else if (path === "/files") {
            write(project, JSON.parse((await buffer(request)).toString()) as Tree);
            response.end();
        } else if (path === "/run") {
            const [, ...parameters] = (await json(request)) as string[];
            const program = spawn(process.execPath, parameters, { cwd: project });
            response.on("close", () => program.kill());
            for (const output of [program.stdout, program.stderr]) output.on("data", data => response.write(data));
            program.on("close", code => ((status = code), response.end()));
        } else response.writeHead(404).end();
    }
    const server = createServer(makeCertificate(own), (request, response) => void answer(request, response));
    await new Promise<void>(listening => server.listen(0, "127.0.0.1", listening));
    return {
        port: (server.address() as AddressInfo).port,
        asked,
        close: () => {
            server.close();
            server.closeAllConnections();
            rmSync(own, { recursive: true, force: true });
        },
    };
}
