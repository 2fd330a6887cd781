/** A site written from the current image, and the plainest static server for it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { statSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { currentImage } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import type { SiteOptions, WrittenSite } from "../../src/hosting/site/site-options";
import { writeSite } from "../../src/hosting/site/write-site";

/** With only the core, unless `options` say otherwise. */
export async function writeTestSite(out: string, options: Partial<SiteOptions> = {}): Promise<WrittenSite> {
    const dist = options.dist ?? (await ensurePage());
    // the real notices take seconds to generate
    const extra = new Map([["NOTICES.txt", "A site for tests.\n"]]);
    return writeSite({ out, dist, image: await currentImage(), packs: [], version: "test", extra, ...options });
}

export interface Served {
    /** Decoded, from the server's root. */
    path: string;
    status: number;
    /** Of the file that was sent; 0 for any other response. */
    bytes: number;
}

export interface StaticServer {
    /** With a slash at the end. */
    url: string;
    /** From the server's own log, so it also has the requests of workers. */
    served: Served[];
    close(): Promise<void>;
}

/** `python3 -m http.server`: no headers, no compression, no ranges. */
export async function serveStatic(folder: string): Promise<StaticServer> {
    const argv = ["-u", "-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", folder];
    const child = spawn("python3", argv, { stdio: ["ignore", "pipe", "pipe"] });
    const exited = once(child, "close");
    const served: Served[] = [];
    createInterface({ input: child.stderr }).on("line", line => {
        const [, address, status] = /"[A-Z]+ ([^ ?]+)\S* HTTP\/[\d.]+" (\d+)/.exec(line) ?? [];
        if (address === undefined) return;
        const path = decodeURIComponent(address).replace(/\/$/, "/index.html");
        const file = status === "200" ? statSync(join(folder, path), { throwIfNoEntry: false }) : undefined;
        served.push({ path, status: Number(status), bytes: file?.size ?? 0 });
    });
    const [first] = await Promise.race([once(createInterface({ input: child.stdout }), "line"), exited]);
    const port = /port (\d+)/.exec(String(first))?.[1];
    if (port === undefined) throw new Error(`python3 -m http.server did not start: ${String(first)}`);
    return {
        url: `http://127.0.0.1:${port}/`,
        served,
        async close() {
            child.kill();
            await exited;
        },
    };
}

const kinds: [name: string, pattern: RegExp][] = [
    ["disk chunks", /\/vm\/disk\//],
    ["snapshot", /-state\.zst$/],
    ["emulator", /\/vm\/files\//],
    ["packages, images, lists", /\/vm\//],
    ["page and lesson", /^/],
];

export const megabytes = (served: readonly Served[]): number => served.reduce((sum, { bytes }) => sum + bytes, 0) / 1e6;

/** A line for each kind of file. */
export const byKind = (served: readonly Served[]): string[] =>
    kinds.map(kind => {
        const own = served.filter(({ path }) => kinds.find(([, pattern]) => pattern.test(path)) === kind);
        return `${megabytes(own).toFixed(1).padStart(5)} MB in ${own.length} requests: ${kind[0]}`;
    });
