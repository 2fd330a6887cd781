/** Builds the page's service worker, as one file with the list of the page's scripts in it. */
import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { build, type Plugin } from "vite";

// No imports of our own here: vite.config.ts loads this file directly.
const input = resolve(import.meta.dirname, "../../web/offline/worker/offline-worker.ts");

/** Its code, without the list. */
export async function buildOfflineWorker(plugins: Plugin[] = []): Promise<string> {
    const built = await build({
        configFile: false,
        publicDir: false,
        logLevel: "error",
        plugins,
        define: { "process.env.NODE_ENV": '"production"', "import.meta.url": "undefined" },
        build: { write: false, target: "es2022", rolldownOptions: { input, output: { format: "iife" } } },
    });
    const [script] = [built].flat().flatMap(result => ("output" in result ? result.output : []));
    if (script?.type !== "chunk") throw new Error("The service worker was not built.");
    return script.code;
}

/** Writes offline-worker.js into a built page. */
export async function writeOfflineWorker(dist: string, code: string): Promise<void> {
    const names = (await readdir(join(dist, "assets"))).filter(name => !/\.(map|br)$/.test(name)).sort();
    const shell = await Promise.all(
        names.map(async name => {
            const hash = createHash("sha256").update(await readFile(join(dist, "assets", name)));
            return { url: `assets/${name}`, revision: null, integrity: `sha256-${hash.digest("base64")}` };
        }),
    );
    await writeFile(join(dist, "offline-worker.js"), `"use strict";\nconst SHELL = ${JSON.stringify(shell)};\n${code}`);
}

/** `plugins`: for the worker's own build. */
export function offlineWorker(plugins: Plugin[]): Plugin {
    let code = "";
    return {
        name: "drydock-offline",
        apply: "build",
        async generateBundle() {
            code = await buildOfflineWorker(plugins);
        },
        // from the disk: other plugins change the scripts up to the last moment
        writeBundle: ({ dir }) => writeOfflineWorker(dir!, code),
    };
}
