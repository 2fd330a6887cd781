/**
 * A host page that wants what the site keeps. It is on another port of the same host, where a browser does not partition
 * storage, so only Drydock keeps the frame from the student's data.
 */
import { mkdtempSync, rmSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { ensurePage } from "../../../src/hosting/server/page";
import { startServer, type ServerOptions } from "../../../src/hosting/server/server";
import { bytesOf } from "../../../src/hosting/site/content";
import { pageFiles } from "../../../src/hosting/site/page-files";
import { currentImage } from "../../../src/image/store/current-image";
import type { SandboxError } from "../../../src/web/embed/api";
import { LessonPage } from "../../browser/lesson-page";
import { serveStatic, type StaticServer } from "../../deployments/static-site";
import { writeIn } from "../../unit/web/offline/tiny-image";
import { newPage, sandboxOf } from "./reader";

const top = mkdtempSync(join(tmpdir(), "drydock-hostile-host-"));
let host: StaticServer;

beforeAll(async () => {
    writeIn(top, "host/index.html", "<!doctype html><title>Host</title><body>");
    host = await serveStatic(join(top, "host"));
});
afterAll(async () => {
    await host?.close();
    rmSync(top, { recursive: true });
});

/** It admits the host, unless `options` say otherwise. */
async function serve(options: Partial<ServerOptions> = {}): Promise<string> {
    const image = (await currentImage()).folder;
    const server = await startServer({
        port: 0,
        host: "127.0.0.1",
        dist: await ensurePage(),
        image,
        embedOrigins: [new URL(host.url).origin],
        ...options,
    });
    onTestFinished(() => server.close());
    return server.url;
}

/** The page without an image, from a server that sends no headers. */
async function serveWithoutHeaders(embedOrigins?: ServerOptions["embedOrigins"]): Promise<string> {
    const folder = mkdtempSync(join(top, "site-"));
    const { files } = await pageFiles({ dist: await ensurePage(), version: "test", embedOrigins }, "none");
    for (const [path, content] of files) writeIn(folder, path, await bytesOf(content));
    const server = await serveStatic(folder);
    onTestFinished(() => server.close());
    return server.url;
}

async function visitHost(page: Page, site: string, url = host.url): Promise<void> {
    await page.goto(url);
    await page.addScriptTag({ url: `${site}embed.js` });
}

/** Resolves to why it did not start, or to "ready". */
const start = (page: Page, markup = "<drydock-sandbox></drydock-sandbox>"): Promise<string> =>
    page.evaluate(markup => {
        document.body.innerHTML = markup;
        return document
            .querySelector("drydock-sandbox")!
            .start()
            .then(
                () => "ready",
                ({ code }: SandboxError) => code,
            );
    }, markup);

/** Everything that the origin has stored, from a document that stores nothing itself. */
async function stored(page: Page, site: string): Promise<string> {
    await page.goto(`${site}preview-runner.html`);
    return page.evaluate(async () => {
        const result = <T>(request: IDBRequest<T>) =>
            new Promise<T>(resolve => (request.onsuccess = () => resolve(request.result)));
        const found: unknown[] = [Object.entries(localStorage).sort(), await caches.keys()];
        for (const { name } of await indexedDB.databases()) {
            const database = await result(indexedDB.open(name!));
            for (const name of database.objectStoreNames) {
                const store = database.transaction(name).objectStore(name);
                found.push(name, await Promise.all([result(store.getAllKeys()), result(store.getAll())]));
            }
            database.close();
        }
        const list = async (folder: FileSystemDirectoryHandle): Promise<void> => {
            for await (const entry of folder.values()) {
                found.push(entry.name);
                if (entry.kind === "directory") await list(entry as FileSystemDirectoryHandle);
            }
        };
        await list(await navigator.storage.getDirectory());
        return JSON.stringify(found);
    });
}

/** What code in a document or a worker can get at. */
async function reach(site: string): Promise<string[]> {
    const scope = globalThis as unknown as Record<string, unknown>;
    const { storage, locks, serviceWorker } = navigator;
    const names = ["localStorage", "sessionStorage", "indexedDB", "caches", "BroadcastChannel"];
    const found = Object.entries({
        storage,
        locks,
        serviceWorker,
        ...Object.fromEntries(names.map(name => [name, scope[name]])),
    })
        .filter(([, value]) => value !== undefined)
        .map(([name]) => name);
    for (const path of ["config.json", "class/exam", "mirror/npm", "vm/../class/load"])
        await fetch(site + path).then(
            () => found.push(path),
            () => undefined,
        );
    await new Promise(ended => (new WebSocket(`${site.replace("http", "ws")}gateway`).onerror = ended));
    return found;
}

test("a hostile host page reaches no stored work, class, exam, mirror or server sandbox", async () => {
    const asked: string[] = [];
    const note = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
        asked.push(request.url!);
        response.writeHead(404).end();
    };
    const offer = { features: [], memory: 1024 };
    const config: Record<string, unknown> = {};
    const site = await serve({
        config,
        routes: { "/class/": note, "/mirror/": note, "/packs/": note },
        upgrade: (request, socket) => {
            asked.push(request.url!);
            socket.destroy();
        },
    });
    const page = await newPage();
    await page.goto(`${site}#/playground`);
    const playground = new LessonPage(page, site);
    await playground.student.ready();
    await playground.succeeds("echo mine > my-work.txt");
    await page.getByRole("treeitem", { name: "my-work.txt" }).waitFor();
    // the same probe gets through from the main page
    expect(await page.evaluate(reach, site)).toEqual(expect.arrayContaining(["indexedDB", "storage", "class/exam"]));
    expect(asked.splice(0)).toContain("/gateway");
    const before = await stored(page, site);
    expect(before).toContain("my-work.txt");

    Object.assign(config, { class: true, mirror: true, prefetch: true, sandboxes: { access: "link", offer } });
    await visitHost(page, site);
    expect(await start(page, '<drydock-sandbox lesson="playground" editor></drydock-sandbox>')).toBe("ready");
    const exec = (command: string) =>
        page.evaluate(command => document.querySelector("drydock-sandbox")!.exec(command), command);
    expect(await exec("ls -A")).toMatchObject({ code: 0, stdout: "" });
    expect((await exec("echo theirs > my-work.txt && docker pull example/absent")).code).not.toBe(0);

    await sandboxOf(page).getByRole("treeitem", { name: "my-work.txt" }).waitFor();
    const frame = page.frames().find(one => one.url().endsWith("embed.html"))!;
    expect(await frame.evaluate(reach, site)).toEqual(["config.json"]);
    expect(await frame.evaluate(() => document.cookie)).toBeUndefined();
    expect(page.workers()).not.toEqual([]);
    const machine = await Promise.any(
        page.workers().map(async worker => {
            expect(await worker.evaluate(() => self.name)).toBe("drydock-machine");
            return worker;
        }),
    );
    expect(await machine.evaluate(reach, site)).toEqual(["config.json"]);

    const refusals = await page.evaluate(async () => {
        const sandbox = document.querySelector("drydock-sandbox")!;
        const outcome = (asked: Promise<unknown>) => asked.then(() => "done").catch(({ code }: SandboxError) => code);
        return [
            await outcome(sandbox.writeFile("../outside", "")),
            await outcome(sandbox.writeFile("large", new Uint8Array(2 << 20))),
            await outcome(sandbox.run({ not: "text" } as never)),
            await outcome(sandbox.exec("yes")),
        ];
    });
    expect(refusals).toEqual(["workspace.bad-path", "embed.bad-input", "embed.bad-input", "embed.output-too-large"]);
    const flood = await page.evaluate(() => {
        const sandbox = document.querySelector("drydock-sandbox")!;
        sandbox.stop(); // so that the calls have to wait for a VM
        const calls = Array.from({ length: 101 }, () => sandbox.exec("true"));
        return Promise.race(calls).catch(({ code }: SandboxError) => code);
    });
    expect(flood).toBe("embed.busy");
    expect(asked).toEqual([]);
    expect(await stored(page, site)).toBe(before);
});

test("a hostile host page gets no exam, challenge or other class's course", async () => {
    const asked: string[] = [];
    const file = async (id: string, path: string): Promise<undefined> =>
        void (path.startsWith("week/") && asked.push(id));
    const site = await serve({ courses: { ids: ["theirs", "final--exam"], unlisted: ["theirs"], file } });
    const page = await newPage();
    await visitHost(page, site);
    const embed = (lesson: string) => start(page, `<drydock-sandbox lesson="${lesson}"></drydock-sandbox>`);
    for (const lesson of ["@final--exam/week/one", "@theirs/week/one"])
        expect(await embed(lesson)).toBe("embed.no-lesson");
    expect(await embed("../class/exam")).toBe("embed.bad-input");
    expect(asked).toEqual([]);
    expect(await embed("containers/challenge")).toBe("embed.no-lesson");
    await page.getByText("Challenges and timed lessons cannot be embedded.").waitFor();
});

/** Only a page that was admitted hears of its mistake. */
const MISTAKE = '<drydock-sandbox step="absent"></drydock-sandbox>';

test.each([
    ["with headers", (embedOrigins: string[]) => serve({ embedOrigins }), "embed.unreachable"],
    ["without headers", serveWithoutHeaders, "embed.refused"],
])("a site that names its embedders refuses others, %s", async (_name, serveFor, refusal) => {
    const friend = host.url.replace("127.0.0.1", "localhost");
    const site = await serveFor([new URL(friend).origin]);
    const page = await newPage();
    await visitHost(page, site);
    expect(await start(page, MISTAKE)).toBe(refusal);
    await visitHost(page, site, friend);
    expect(await start(page, MISTAKE)).toBe("embed.no-step");
});

test("a server admits no other site by default, and every page when it is told to", async () => {
    const page = await newPage();
    const closed = await serve({ embedOrigins: undefined });
    await visitHost(page, closed);
    expect(await start(page, MISTAKE)).toBe("embed.unreachable");
    await page.goto(`${closed}manual.html`);
    expect(await start(page, MISTAKE)).toBe("embed.no-step");
    await visitHost(page, await serve({ embedOrigins: "any" }));
    expect(await start(page, MISTAKE)).toBe("embed.no-step");
});

test("a static site without headers admits no other site by default, and every page when it is told to", async () => {
    const page = await newPage();
    await visitHost(page, await serveWithoutHeaders());
    expect(await start(page, MISTAKE)).toBe("embed.refused");
    await visitHost(page, await serveWithoutHeaders("any"));
    expect(await start(page, MISTAKE)).toBe("embed.no-step");
});

test("the main page still refuses a frame, and the embedded page a tab of its own", async () => {
    const [withHeaders, without] = [await serve(), await serveWithoutHeaders()];
    const page = await newPage();
    const frame = async (url: string): Promise<void> => {
        await page.goto(host.url);
        await page.evaluate(src => document.body.append(Object.assign(document.createElement("iframe"), { src })), url);
    };
    for (const path of ["", "board.html", "manual.html"])
        await Promise.all([
            page.waitForEvent("requestfailed", request => request.url() === withHeaders + path),
            frame(withHeaders + path),
        ]);
    await frame(without);
    await page.frameLocator("iframe").getByText("Drydock does not run inside another page.").waitFor();
    await page.goto(`${without}embed.html`);
    await page.getByText("This page works only inside a <drydock-sandbox> element.").waitFor();
});
