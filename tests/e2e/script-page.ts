/** An empty page with one script, for tests of code that needs a real browser and nothing else of Drydock. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { build } from "vite";
import { afterAll, beforeAll } from "vitest";
import { openBrowser, type Browser } from "../browser/chromium";

/** `source`: a module, which imports by absolute paths. Returns what opens a tab at a host; call that within a test. */
export function serveScript(source: string): (host: string) => Promise<Page> {
    let server: Server | undefined;
    let browser: Browser | undefined;
    beforeAll(async () => {
        const script = await bundle(source);
        server = createServer((request, response) => {
            const isScript = request.url === "/page.js";
            response
                .setHeader("Content-Type", isScript ? "text/javascript" : "text/html")
                .end(isScript ? script : "<!doctype html><title>test</title><script type=module src=page.js></script>");
        });
        await new Promise<void>(listening => server!.listen(0, "127.0.0.1", listening));
        browser = await openBrowser();
    });
    afterAll(async () => {
        await browser?.close();
        server?.close();
    });
    return async host => {
        const page = await browser!.context.newPage();
        await page.goto(`http://${host}:${(server!.address() as AddressInfo).port}/`);
        return page;
    };
}

async function bundle(source: string): Promise<string> {
    const name = "virtual:script-page";
    const plugin = {
        name: "script-page",
        resolveId: (id: string) => (id === name ? `\0${name}` : undefined),
        load: (id: string) => (id === `\0${name}` ? source : undefined),
    };
    const built = await build({
        configFile: false,
        logLevel: "error",
        plugins: [plugin],
        build: { write: false, minify: false, rollupOptions: { input: name, output: { format: "es" } } },
    });
    const [output] = Array.isArray(built) ? built : [built];
    if (!output || !("output" in output)) throw new Error("Vite built nothing");
    return output.output[0].code;
}
