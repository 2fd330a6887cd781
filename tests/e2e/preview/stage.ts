/** Servers, guests and browser for the preview's tests; no VM. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, request as ask, type Server, type ServerResponse } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Browser, chromium } from "playwright-core";
import { build } from "vite";
import { root } from "../../../src/shared/node/project";
import { buildPreview, previewRunner } from "../../../src/hosting/server/preview-build";
import { RUNNER_FILE } from "../../../src/hosting/server/security/preview-policy";
import { CLASSROOM, PARTITIONED, QUIET } from "../../browser/chromium";
import { type RunningServer, startServer } from "../../../src/hosting/server/server";
import { startGuests } from "./guest";
import { type Listener, startProgram } from "./listener";

/** The first has the service worker, the others the runner. */
export const deployments = ["localhost", "a static host", "a plain-http name"] as const;
export type Deployment = (typeof deployments)[number];

/** A name that the preview does not take for the guest's; the test's browser finds it on loopback. */
export const ELSEWHERE = "elsewhere.test";

/** The guest's ports as the tests' pages write them. The browser must never try the real ones. */
const guestAddresses = ["localhost", "*.localhost", "*.test", "127.0.0.1"].flatMap(host =>
    [5000, 6000, 7000, 8000].map(port => `MAP ${host}:${port} ~NOTFOUND`),
);

export interface Stage {
    server: RunningServer;
    browser: Browser;
    /** The built page, as far as the preview needs one. */
    dist: string;
    /** Stands for any program outside the guest. */
    program: Listener;
    /** The page's address. */
    urls: Record<Deployment, string>;
    /** Serves the page at any path, and the guests. */
    middleware: (request: IncomingMessage, response: ServerResponse) => void;
    /** Writes the preview's files, unchanged or changed. */
    install(change?: (code: string) => string): void;
    /** Paths that the guests have been asked for. */
    asked: readonly string[];
    /** Resolves when a guest has been asked for a path that begins like this. */
    until(path: string): Promise<void>;
    close(): Promise<void>;
}

export async function openStage(options: { flags?: string[] } = {}): Promise<Stage> {
    const folder = mkdtempSync(join(tmpdir(), "drydock-preview-"));
    mkdirSync(join(folder, "preview"));
    const files = await buildPreview({ minify: false });
    const install: Stage["install"] = (change = code => code) => {
        for (const [name, content] of files) writeFileSync(join(folder, "preview", name), change(content));
    };
    install();
    const script = await bundle(join(import.meta.dirname, "page.ts"));
    const program = await startProgram();
    const guests = await startGuests(`http://${ELSEWHERE}:${program.port}`);
    const asked: string[] = [];
    const waiting: (() => void)[] = [];
    const until: Stage["until"] = async path => {
        while (!asked.some(one => one.startsWith(path))) await new Promise<void>(resolve => waiting.push(resolve));
    };
    const connections: Socket[] = [];
    const middleware: Stage["middleware"] = (request, response) => {
        const { url = "" } = request;
        const [, route, number, rest] = /^\/(guest|dial|dialled)\/(\d+)(\/.*)?$/.exec(url) ?? [];
        if (route === "dial") return dial(response, guests.ports.get(Number(number)), connections);
        if (route === "dialled") {
            request.on("end", () => response.end());
            return void request.pipe(connections[Number(number)]!, { end: request.method === "DELETE" });
        }
        if (route === "guest") {
            asked.push(rest!);
            for (const wake of waiting.splice(0)) wake();
            return passOn(request, response, guests.ports.get(Number(number)), rest!);
        }
        const send = (type: string, content: string | Buffer) =>
            void response.writeHead(200, { "Content-Type": type }).end(content);
        if (url.endsWith("/assets/page.js")) return send("text/javascript", script);
        if (url.endsWith("/config.json")) return send("application/json", `{ "previewOrigins": [] }`);
        if (url === `${url.startsWith(SUB_PATH) ? SUB_PATH : "/"}${RUNNER_FILE}`)
            return send("text/html", readFileSync(join(root, "static", RUNNER_FILE)));
        send(
            "text/html",
            `<!doctype html><title>Page</title><p id="address"></p><iframe name="shown" width="800" height="500"></iframe><script type="module" src="assets/page.js"></script>`,
        );
    };
    const server = await startServer({ port: 0, dist: folder, image: folder, middleware });
    // No headers, and not even a policy in the page: the runner must hold by itself.
    const staticHost = createServer((request, response) =>
        request.url === `/${RUNNER_FILE}` ? response.writeHead(404).end() : middleware(request, response),
    );
    const staticPort = await listenOnLoopback(staticHost);
    const browser = await chromium.launch({
        executablePath: "/usr/bin/chromium",
        args: [
            `--host-resolver-rules=${[...guestAddresses, "MAP *.test 127.0.0.1"].join(", ")}`,
            ...QUIET,
            PARTITIONED,
            ...(options.flags ?? []),
        ],
    });
    return {
        server,
        browser,
        dist: folder,
        program,
        urls: {
            localhost: server.url,
            "a static host": `http://localhost:${staticPort}${SUB_PATH}`,
            "a plain-http name": server.url.replace("localhost", CLASSROOM),
        },
        middleware,
        install,
        asked,
        until,
        close: async () => {
            await browser.close();
            await server.close();
            stop(staticHost);
            guests.close();
            program.close();
            rmSync(folder, { recursive: true });
        },
    };
}

const SUB_PATH = "/~teacher/docker/";

export async function listenOnLoopback(server: Server): Promise<number> {
    await new Promise<void>(resolve => server.listen(0, "127.0.0.1", resolve));
    return (server.address() as AddressInfo).port;
}

export function stop(server: Server): void {
    server.close();
    server.closeAllConnections();
}

function dial(response: ServerResponse, port: number | undefined, connections: Socket[]): void {
    if (port === undefined) return void response.writeHead(502).end();
    const socket = connect(port, "127.0.0.1");
    const headers = { "Content-Type": "application/octet-stream", "Cache-Control": "no-store" };
    response.writeHead(200, { ...headers, "X-Connection": connections.push(socket) - 1 }).flushHeaders();
    socket.on("error", () => response.destroy()).pipe(response);
    response.on("close", () => socket.destroy());
}

async function bundle(path: string): Promise<string> {
    const built = await build({
        configFile: false,
        root: import.meta.dirname,
        logLevel: "error",
        plugins: [previewRunner({ minify: false })],
        build: {
            write: false,
            minify: false,
            target: "es2022",
            rolldownOptions: { input: path, output: { codeSplitting: false } },
        },
    });
    const outputs = (Array.isArray(built) ? built : [built]).flatMap(result =>
        "output" in result ? result.output : [],
    );
    const chunk = outputs.find(output => output.type === "chunk");
    if (!chunk) throw new Error("the test's page did not build");
    return chunk.code;
}

/**
 * Status and headers are wrapped in headers of our own, so that the browser acts on none of them between guest and
 * page.
 */
function passOn(request: IncomingMessage, response: ServerResponse, port: number | undefined, path: string): void {
    if (port === undefined) return void response.writeHead(200, { "X-Guest-Status": "0" }).end();
    const headers: Record<string, string> = { Host: String(request.headers["x-guest-host"]) };
    for (const [name, value] of JSON.parse(String(request.headers["x-guest-headers"])) as [string, string][])
        headers[name] = value;
    const onward = ask({ host: "127.0.0.1", port, path, method: request.method, headers }, answer => {
        const pairs: [string, string][] = [];
        for (let index = 0; index < answer.rawHeaders.length; index += 2)
            pairs.push([answer.rawHeaders[index]!, answer.rawHeaders[index + 1]!]);
        response.writeHead(200, {
            "X-Guest-Status": answer.statusCode,
            "X-Guest-Status-Text": answer.statusMessage ?? "",
            "X-Guest-Headers": JSON.stringify(pairs),
            "Cache-Control": "no-store",
        });
        answer.pipe(response);
        answer.on("error", () => response.destroy());
    });
    onward.on("error", () => response.destroy());
    response.on("close", () => onward.destroy());
    request.pipe(onward);
}
