/** The manual on a static site below a path, and offline. No VM starts. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { sitePathOf } from "../../src/hosting/server/manual/links";
import { manualSources } from "../../src/hosting/server/manual/write-manual";
import { ensurePage } from "../../src/hosting/server/page";
import { bytesOf } from "../../src/hosting/site/content";
import { pageFiles } from "../../src/hosting/site/page-files";
import { violations } from "../browser/axe";
import { openBrowser, type Browser } from "../browser/chromium";
import { OfflineDialog } from "../browser/offline-dialog";
import { serveStatic, type StaticServer } from "../deployments/static-site";
import { textOf } from "../manual/markdown";
import { writeIn } from "../unit/web/offline/tiny-image";
import { ChangingSite } from "./offline/changing-site";

const top = mkdtempSync(join(tmpdir(), "drydock-manual-"));
let server: StaticServer;
let browser: Browser;

beforeAll(async () => {
    const { files } = await pageFiles({ dist: await ensurePage(), version: "test" }, "none");
    for (const [path, content] of files) writeIn(top, `docker/${path}`, await bytesOf(content));
    writeIn(top, "outside.md", "# Outside");
    [server, browser] = await Promise.all([serveStatic(top), openBrowser()]);
});
afterAll(async () => {
    await Promise.all([browser?.close(), server?.close()]);
    rmSync(top, { recursive: true });
});

async function newTab(): Promise<Page> {
    const page = await browser.context.newPage();
    onTestFinished(() => page.close());
    return page;
}

const shows = (page: Page, name: string): Promise<void> =>
    page.locator("#main").getByRole("heading", { level: 1, name, exact: true }).waitFor();

async function open(page: Page, route: string, title: string): Promise<void> {
    await page.goto(`${server.url}docker/manual.html#/${route}`);
    await shows(page, title);
}

async function findMoodle(page: Page): Promise<void> {
    await page.getByRole("searchbox").fill("chooser");
    await page
        .getByRole("search")
        .getByRole("link", { name: /Connect with LTI/ })
        .click();
    await shows(page, "Use Moodle");
}

test("every page renders without an error, and each of its links leads to a heading", async () => {
    const page = await newTab();
    const errors: string[] = [];
    page.on("pageerror", error => errors.push(error.message));
    page.on("console", message => message.type() === "error" && errors.push(message.text()));
    const places = new Set<string>();
    const links: string[] = [];
    for (const file of manualSources().filter(one => one.endsWith(".md"))) {
        const route = sitePathOf(file).replace(/\.md$/, "");
        await open(page, route, /^# (.*)/.exec(textOf(file))![1]!);
        const { ids, hrefs } = await page.locator("#main").evaluate(async main => {
            await Promise.all(Array.from(main.querySelectorAll("img"), picture => picture.decode()));
            return {
                ids: Array.from(main.querySelectorAll("[id]"), ({ id }) => id),
                hrefs: Array.from(main.querySelectorAll("a"), link => decodeURI(link.getAttribute("href")!)),
            };
        });
        for (const query of ["", ...ids.map(id => `?id=${id}`)]) places.add(`#/${route}${query}`);
        links.push(...hrefs.filter(href => !/^https?:/.test(href)));
    }
    expect(links).toContain("#/SECURITY?id=a-sandbox-on-a-server");
    expect(links.filter(href => !places.has(href))).toEqual([]);
    expect(errors).toEqual([]);
});

test.each(["light", "dark"] as const)("the search finds another page, and axe finds nothing: %s", async colorScheme => {
    const page = await newTab();
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await open(page, "get-started/install", "Install Drydock");
    expect(await violations(page)).toEqual([]);
    await findMoodle(page);
    expect(await violations(page)).toEqual([]);
});

test("on a narrow screen, the keyboard opens the sidebar", async () => {
    const page = await newTab();
    await page.setViewportSize({ width: 320, height: 640 });
    await open(page, "guides/hosting", "Choose a way of hosting");
    expect(await violations(page)).toEqual([]);
    await expect.poll(() => page.title()).toContain("Choose a way of hosting");
    await page.getByRole("button", { name: "Show primary navigation" }).press("Enter");
    await page.locator(".sidebar").getByRole("link", { name: "Run a class" }).press("Enter");
    await shows(page, "Run a class");
});

test.each(["guides/missing", "../../outside", "%2e%2e/%2e%2e/outside"])("#/%s is not found", async route => {
    await open(await newTab(), route, "Page not found");
    expect(server.served.map(({ path }) => path).join()).not.toContain("outside");
});

test("a lesson's download includes the manual with its search", async () => {
    const site = new ChangingSite();
    onTestFinished(() => site.stop());
    await site.start(["shared"]);
    const page = await newTab();
    await page.goto(`${site.url}#/course`);
    const dialog = await OfflineDialog.open(page);
    await dialog.download("Compose", "Compose files: a counter in two containers");
    await dialog.says("1 lesson available offline", 300_000);
    site.drops = () => true;
    await (await browser.context.newCDPSession(page)).send("Network.clearBrowserCache");

    await dialog.close();
    await page.goto(`${site.url}#/`);
    const [manual] = await Promise.all([
        browser.context.waitForEvent("page"),
        page.getByRole("link", { name: "the manual" }).click(),
    ]);
    await shows(manual, "The Drydock manual");
    await findMoodle(manual);
});
