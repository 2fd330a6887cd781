/**
 * The browser killed at random moments while it keeps machines, with its real private files. `DRYDOCK_KILLS=200` kills it
 * that often. What a power cut adds to this is in tests/unit/machine/emulator/checkpoints/power-cut.test.ts.
 */
// @module-tag slow
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { build } from "vite";
import { afterAll, beforeAll, expect, test } from "vitest";
import { delay } from "../../../src/shared/async/abort";
import { Signal } from "../../../src/shared/state/store";
import { findProgram } from "../../../src/shared/node/debian-packages";
import { QUIET } from "../../browser/chromium";

const KILLS = Number(process.env.DRYDOCK_KILLS ?? 5);

/** Milliseconds from the first save on; several saves take as long. */
const LATEST_KILL = 1_500;

/** The page's script, with those of its workers, by path. */
async function scripts(): Promise<Map<string, string | Uint8Array>> {
    const built = await build({
        configFile: false,
        root: import.meta.dirname,
        logLevel: "error",
        worker: { format: "es" },
        build: {
            write: false,
            minify: false,
            target: "es2022",
            rolldownOptions: {
                input: join(import.meta.dirname, "page.ts"),
                output: { entryFileNames: "page.js" },
            },
        },
    });
    const outputs = (Array.isArray(built) ? built : [built]).flatMap(result =>
        "output" in result ? result.output : [],
    );
    return new Map(outputs.map(one => [`/${one.fileName}`, one.type === "chunk" ? one.code : one.source]));
}

let server: Server;
let profile: string;
const reports = new Signal<{ what: string; value: unknown }>();

beforeAll(async () => {
    const files = await scripts();
    profile = await mkdtemp(join(tmpdir(), "drydock-killed-"));
    server = createServer((request, response) => {
        const path = request.url!;
        if (request.method === "POST")
            return void text(request).then(body => {
                response.end();
                reports.emit({ what: path.slice(1), value: JSON.parse(body) });
            });
        const script = files.get(path);
        response
            .setHeader("Content-Type", script ? "text/javascript" : "text/html")
            .end(script ?? "<!doctype html><title>Killed</title><script type=module src=/page.js></script>");
    });
    await new Promise<void>(listening => server.listen(0, "127.0.0.1", listening));
});

afterAll(async () => {
    server?.close();
    server?.closeAllConnections();
    await rm(profile, { recursive: true, force: true });
});

/** Resolves to what the page has found and the number of the last point that it has reported as kept. */
async function killDuringSaves(): Promise<{ found: { number: number; whole: boolean }[]; kept: number }> {
    let kept = 0;
    const next = (what: string) =>
        new Promise<unknown>(resolve => {
            const stop = reports.listen(report => {
                if (report.what !== what) return;
                stop();
                resolve(report.value);
            });
        });
    const stop = reports.listen(({ what, value }) => void (what === "kept" && (kept = value as number)));
    const [found, first] = [next("found"), next("kept")];
    const { port } = server.address() as AddressInfo;
    const browser = spawn(
        findProgram("chromium")!,
        [
            ...QUIET,
            "--headless=new",
            "--remote-debugging-port=0",
            `--user-data-dir=${profile}`,
            `http://localhost:${port}/`,
        ],
        { detached: true, stdio: "ignore" },
    );
    const ended = once(browser, "exit");
    try {
        await first;
        await delay(Math.random() * LATEST_KILL);
    } finally {
        process.kill(-browser.pid!, "SIGKILL"); // with all of its processes
        await ended;
        stop();
    }
    return { found: (await found) as { number: number; whole: boolean }[], kept };
}

test(
    `killed ${KILLS} times during saves, it has lost no finished one, and none is damaged`,
    async () => {
        let last = 0;
        let unfinished = 0;
        for (let kill = 0; kill <= KILLS; kill++) {
            const { found, kept } = await killDuringSaves();
            expect(found.filter(({ whole }) => !whole)).toEqual([]);
            if (kill > 0) {
                const newest = found[0]!.number;
                expect(newest).toBeGreaterThanOrEqual(last);
                expect(newest).toBeLessThanOrEqual(last + 1);
                if (newest === last) unfinished++;
            }
            last = kept;
        }
        console.log(`${KILLS} kills, ${unfinished} of them before the save was complete`);
    },
    60_000 + KILLS * 60_000,
);
