/** A preview origin that the host has configured, and the runner in its place when that origin is of no use. */
// @debian openssl
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { createServer, request as ask, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { extname, join } from "node:path";
import type { BrowserContext } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { writePreviewSite } from "../../../src/hosting/server/preview-site";
import { secondOriginOf } from "../../../src/hosting/server/security/second-origin";
import { startServer } from "../../../src/hosting/server/server";
import { listenOnLoopback, openStage, type Stage, stop } from "./stage";
import { pageOf, Tab } from "./tab";

let stage: Stage;
let context: BrowserContext;
const servers: Server[] = [];

beforeAll(async () => {
    stage = await openStage({ flags: ["--ignore-certificate-errors"] });
});
afterAll(async () => stage.close());
beforeEach(async () => {
    context = await stage.browser.newContext();
});
afterEach(async () => {
    await context.close();
    servers.splice(0).forEach(stop);
});

async function works(tab: Tab): Promise<void> {
    await tab.open(5000, "/chat");
    await tab.shown.getByText("4000 as asked true").waitFor();
    await tab.open(
        5000,
        pageOf(`<script>const api = location.protocol + "//" + location.hostname + ":7000/api"</script>`),
    );
    expect(await tab.run(`fetch(api).then(r => r.text())`)).toBe("second answers GET");
}

test("serve, behind an https proxy", async () => {
    const pem = join(stage.dist, "proxy.pem");
    const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", `${pem}.key`];
    execFileSync("openssl", ["req", "-x509", ...key, "-subj", "/CN=proxy.test", "-out", pem], { stdio: "pipe" });
    const upstreams = new Map<string, string>();
    const proxy = createTlsServer({ key: readFileSync(`${pem}.key`), cert: readFileSync(pem) }, (request, response) => {
        const { url: path, method, headers } = request;
        const port = upstreams.get(`https://${headers.host}`);
        if (port === undefined) return void response.writeHead(421).end();
        const onward = ask({ host: "127.0.0.1", port, path, method, headers }, answer => {
            response.writeHead(answer.statusCode!, answer.headers).flushHeaders();
            answer.pipe(response);
        });
        request.pipe(onward.on("error", () => response.destroy()));
    });
    servers.push(proxy);
    const port = await listenOnLoopback(proxy);
    const [page, preview] = [`https://lessons.test:${port}`, `https://pages.test:${port}`];
    const secondOrigin = secondOriginOf({ "page-origin": page, "preview-origin": [preview] });
    const { dist, middleware } = stage;
    const server = await startServer({ port: 0, dist, image: dist, middleware, secondOrigin });
    try {
        upstreams.set(page, new URL(server.url).port).set(preview, new URL(server.previewUrl).port);
        const tab = await Tab.open(context, page);
        expect(tab.mode).toBe("worker");
        await works(tab);
        expect(new URL(tab.frame.url()).origin).toBe(preview);
    } finally {
        await context.close();
        await server.close();
    }
});

/** A static site with a second origin, whose host applies `_headers` or does not. */
async function openSite(host: "applies the header file" | "sends no headers" | "is down"): Promise<Tab> {
    const out = join(stage.dist, "second-origin");
    const second = createServer((request, response) => {
        if (host === "is down") return void request.socket.destroy();
        const lines = readFileSync(join(out, "_headers"), "utf8").matchAll(/^ +([\w-]+): (.*)$/gm);
        if (host === "applies the header file") for (const [, name, value] of lines) response.setHeader(name!, value!);
        const name = /^\/([\w-]+\.\w+)(\?|$)/.exec(request.url ?? "")?.[1];
        const file = name !== undefined && existsSync(join(out, name)) ? name : "404.html";
        const type = extname(file) === ".js" ? "text/javascript" : "text/html";
        response.writeHead(file === name ? 200 : 404, { "Content-Type": type }).end(readFileSync(join(out, file)));
    });
    const previewOrigins = [`http://pages.localhost:${await listenOnLoopback(second)}`];
    const site = createServer((request, response) =>
        request.url === "/config.json"
            ? response.end(JSON.stringify({ previewOrigins, previewTabs: false }))
            : stage.middleware(request, response),
    );
    servers.push(second, site);
    const pageOrigin = `http://lessons.localhost:${await listenOnLoopback(site)}`;
    await writePreviewSite({ dist: stage.dist, out, pageOrigin });
    return Tab.open(context, pageOrigin);
}

test.each([
    ["applies the header file", "worker"],
    ["sends no headers", "runner"],
    ["is down", "runner"],
] as const)("a static site whose second host %s uses the %s", async (host, mode) => {
    const tab = await openSite(host);
    expect(tab.mode).toBe(mode);
    await works(tab);
    expect(await tab.page.evaluate(() => window.preview.url(5000))).toBeUndefined();
});
