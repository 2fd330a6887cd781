// @packs apt node
/** A portable site with two lessons. No VM starts. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { filesBelow } from "../../src/hosting/site/files-below";
import { parseManifest } from "../../src/machine/image/manifest";
import { escapePlus } from "../../src/shared/domain/plus-in-paths";
import type { PrefetchList } from "../../src/shared/domain/prefetch-list";
import { root } from "../../src/shared/node/project";
import { openBrowser } from "../browser/chromium";
import { Student } from "../browser/student";
import { spawnClass } from "../class/class-process";
import { serveStatic } from "./static-site";

const LESSONS = ["containers/works-on-my-machine", "images/multi-stage"];
const top = mkdtempSync(join(tmpdir(), "drydock-subset-"));
const out = join(top, "site");
let paths: string[];

beforeAll(async () => {
    const options = ["--no-build", "--portable", "--systems", "none", "--no-webcontainers", "--only", LESSONS.join()];
    await promisify(execFile)(process.execPath, ["--import", "tsx", "src/cli/main.ts", "site", out, ...options], {
        cwd: root,
    });
    paths = [...(await filesBelow(out)).keys()];
});
afterAll(() => rmSync(top, { recursive: true }));

test("it has no other lesson, no other lesson's checkpoint, and no + in a name", () => {
    // a lesson's diagrams and translations are in a folder beside its file
    const ofLessons = paths.flatMap(path => /^lessons\/[^/]+\/[^/]+/.exec(path) ?? []);
    expect(new Set(ofLessons)).toEqual(new Set(LESSONS.flatMap(id => [`lessons/${id}.json`, `lessons/${id}`])));
    expect(paths.filter(path => /\+|^laptop\.html|^vm\/prepared\//.test(path))).toEqual([]);
});

test("it has the linked modules of its packs, and no others", () => {
    const { modules } = parseManifest(readFileSync(join(out, "vm/image.json"), "utf8"));
    expect(modules!.map(({ name }) => name)).toEqual(expect.arrayContaining(["system", "python"]));
    expect(modules!.map(({ name }) => name)).not.toContain("postgres");
    expect(paths.filter(path => path.endsWith("-module.zst")).sort()).toEqual(
        modules!.map(({ file }) => `vm/${file.path}`).sort(),
    );
});

test("its own server lists for prefetching only files that it has", async () => {
    const server = await spawnClass([process.execPath, join(out, "portable/server.mjs"), "class"], join(top, "data"));
    onTestFinished(async () => void (await server.stop()));
    const { page, disk, items } = (await (await fetch(`${server.url}prefetch/main.json`)).json()) as PrefetchList;
    const keys = new Set(["debian", "debian curl", "python flask", "image library/node:20-slim"]);
    for (const key of keys) for (const needed of items[key]?.needs ?? []) keys.add(needed);
    const files = [...page, ...disk, ...[...keys].flatMap(key => items[key]?.files ?? [])];

    for (const name of [/InRelease/, /libcurl/, /werkzeug/i, /\+/])
        expect(files).toContainEqual(expect.stringMatching(name));
    expect(files.filter(path => !paths.includes(escapePlus(path)))).toEqual([]);
    expect(await (await fetch(`${server.url}config.json`)).json()).toMatchObject({ escapedPlus: true, prefetch: true });
    expect((await fetch(`${server.url}prefetch/unknown.json`)).status).toBe(404);
});

test("the page opens at its first lesson, and offers nothing that it lacks", async () => {
    const [server, browser] = await Promise.all([serveStatic(out), openBrowser()]);
    onTestFinished(async () => void (await Promise.all([browser.close(), server.close()])));
    await browser.context.route("**/vm/files/*-state.zst", () => undefined);
    const page = await browser.context.newPage();

    await page.goto(server.url);
    await page.waitForURL(url => url.hash.startsWith(`#/${LESSONS[0]}`));
    await new Student(page).openStep("What an image leaves out");
    const block = page.locator('[data-fence="browser"]');
    await block.getByText("Turned off on this site").waitFor();
    expect(await block.getByRole("button").allInnerTexts()).toEqual(["Copy"]);

    await page.goto(server.url);
    await page.getByRole("link", { name: "Open the playground" }).waitFor();
    await page.getByRole("button", { name: "Offline use and backup" }).click();
    await page.getByRole("dialog").getByText(/\d MB/).first().waitFor();
    expect(await page.locator("body").innerText()).not.toMatch(/Kafka|Swarm|Spark/);
});
