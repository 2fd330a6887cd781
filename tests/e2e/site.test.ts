/** Two sites under sub-paths of one `python3 -m http.server`, which sends no headers. */
// @module-tag slow
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { openBrowser, type Browser } from "../browser/chromium";
import { LessonPage } from "../browser/lesson-page";
import { step } from "../browser/step";
import { serveStatic, writeTestSite, type StaticServer } from "../deployments/static-site";

const PICTURE = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="10 10 40 20" width="80" height="40">
<rect x="10" y="10" width="20" height="20" fill="#f00"/><script>localStorage.setItem("picture", "ran")</script></svg>`;

const host = mkdtempSync(join(tmpdir(), "drydock-sites-"));
let server: StaticServer;
/** Another origin, which the page must not reach. */
let outside: StaticServer;
let browser: Browser;
let page: Page;
let assets: string[];

beforeAll(async () => {
    const dist = join(host, "one");
    const { site } = await writeTestSite(dist, { courses: new Map([["drawn", new Map([["a/b/c.svg", PICTURE]])]]) });
    assets = Object.keys(site.files).filter(path => path.startsWith("assets/"));
    symlinkSync(dist, join(host, "two"));
    writeFileSync(join(host, "index.html"), '<!doctype html><iframe src="one/"></iframe>');
    browser = await openBrowser();
});

afterAll(async () => {
    await browser?.close();
    rmSync(host, { recursive: true, force: true });
});

// New ports are new origins: each test has empty storage and empty logs.
beforeEach(async () => {
    [server, outside, page] = await Promise.all([serveStatic(host), serveStatic(host), browser.context.newPage()]);
});

afterEach(async () => {
    await page?.close();
    await Promise.all([server?.close(), outside?.close()]);
});

test("a student uses two sites of one origin", async () => {
    const complaints: string[] = [];
    page.on("pageerror", error => complaints.push(String(error)));

    await step("a site shows a prompt, and says that it lacks a pack", async () => {
        const lesson = new LessonPage(page, `${server.url}one/`);
        await lesson.student.open(lesson.url);
        await lesson.student.writeFile("only-in-one.txt", "mine");
        expect((await lesson.student.type("docker pull redis")).code).not.toBe(0);
        await expect.poll(() => lesson.student.unwrappedText()).toMatch(/redis.*is not on this site.*--pack redis/);
        expect(server.served.filter(({ path }) => !path.startsWith("/one/"))).toEqual([]);
        // this host does not compress
        expect(server.served.filter(({ path }) => /^\/one\/vm\/.*\.wasm$/.test(path))).toEqual([]);
        expect(complaints).toEqual([]);
    });

    await step("the page and its workers reach no other origin, except the worker for going online", async () => {
        const tries = (url: string) => fetch(url, { mode: "no-cors" }).then(({ type }) => type, String);
        expect(await page.evaluate(tries, `${outside.url}page`)).toMatch(/^TypeError/);
        const names = await Promise.all(page.workers().map(worker => worker.evaluate(() => self.name).catch(() => "")));
        const machine = page.workers()[names.indexOf("drydock-machine")]!;
        expect(await machine.evaluate(tries, `${outside.url}machine`)).toMatch(/^TypeError/);
        await page.evaluate(
            ([script, url]) =>
                new Worker(script!, { type: "module" }).postMessage({
                    kind: "ask",
                    id: 1,
                    url,
                    method: "GET",
                    headers: [],
                }),
            [assets.find(path => path.includes("/online-worker")), `${outside.url}online`],
        );
        await expect.poll(() => outside.served.map(({ path }) => path)).toEqual(["/online"]);
    });

    await step("another site on the origin has its own files, and leaves the first one's alone", async () => {
        const file = page.getByRole("treeitem", { name: "only-in-one.txt" });
        const lesson = new LessonPage(page, `${server.url}two/`);
        await lesson.student.open(lesson.url);
        await lesson.succeeds("test ! -e only-in-one.txt && echo other > only-in-two.txt");
        await page.getByRole("treeitem", { name: "only-in-two.txt" }).waitFor();
        expect(await file.count()).toBe(0);
        await page.goto(`${server.url}one/#/images/flask`);
        await file.waitFor();
        expect(await page.getByRole("treeitem", { name: "only-in-two.txt" }).count()).toBe(0);
    });
});

test("in another page's frame, Drydock only offers a tab of its own", async () => {
    await page.goto(outside.url);
    const link = page.frameLocator("iframe").getByRole("link", { name: "Open Drydock in a new tab" });
    expect(await link.getAttribute("href")).toBe(`${outside.url}one/`);
    expect(outside.served.filter(({ path }) => path.includes("/vm/"))).toEqual([]);
});

test("a course's picture looks as it was drawn, and runs no script as a page", async () => {
    const url = `${server.url}one/courses/drawn/a/b/c.svg`;
    await page.goto(url);
    expect(await page.evaluate(() => localStorage.getItem("picture"))).toBeNull();
    await page.goto(server.url);
    const drawn = await page.evaluate(async src => {
        const image = Object.assign(new Image(), { src });
        await image.decode();
        const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d")!;
        canvas.drawImage(image, 0, 0);
        return [[image.width, image.height], ...[38, 42].map(x => [...canvas.getImageData(x, 2, 1, 1).data])];
    }, url);
    expect(drawn).toEqual([
        [80, 40],
        [255, 0, 0, 255],
        [0, 0, 0, 0],
    ]);
});
