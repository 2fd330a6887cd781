/** The manual's search and tables. Only the manual is served, so the page needs no build. */
// @module-tag slow
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { stemmer } from "stemmer";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { manualSources, writeManual } from "../../src/hosting/server/manual/write-manual";
import { root } from "../../src/shared/node/project";
import { violations } from "../browser/axe";
import { openBrowser, type Browser } from "../browser/chromium";
import { serveStatic, type StaticServer } from "../deployments/static-site";
import { textOf } from "../manual/markdown";

const top = mkdtempSync(join(tmpdir(), "drydock-manual-"));
let server: StaticServer;
let browser: Browser;

beforeAll(async () => {
    await writeManual(top);
    copyFileSync(join(root, "static/manual.html"), join(top, "manual.html"));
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

async function search(page: Page, query: string) {
    await page.goto(`${server.url}manual.html`);
    await page.getByRole("searchbox").fill(query);
    await page.getByText(/^Found \d+ result/).waitFor();
    return page.getByRole("search").getByRole("link");
}

test("an excerpt is plain text, without a table's bars or a link's address", async () => {
    const page = await newTab();
    for (const query of ["gradebook", "worksheet", "requirements"]) {
        const results = await search(page, query);
        expect((await results.allInnerTexts()).join("\n")).not.toMatch(
            /\.md\b[#)]|\/\w+\/[\w-]+\.md|\*\*|`| \| .* \| |\]\(/,
        );
        expect(stemmer(await results.locator("mark").first().innerText())).toBe(stemmer(query));
    }
    expect(await violations(page)).toEqual([]);
});

test("the order of results does not depend on the order in which pages arrive", async () => {
    const orders: string[][] = [];
    for (const slow of ["guides", "reference"]) {
        const page = await newTab();
        const cdp = await browser.context.newCDPSession(page);
        await cdp.send("Storage.clearDataForOrigin", { origin: new URL(server.url).origin, storageTypes: "all" });
        await page.route(`**/manual/${slow}/*.md`, route => sleep(500).then(() => route.continue()));
        const results = await search(page, "backup");
        orders.push(await results.evaluateAll(links => links.map(link => link.getAttribute("href")!)));
        await page.close();
    }
    expect(orders[0]!.length).toBeGreaterThan(5);
    expect(orders[1]).toEqual(orders[0]);
});

test("a result leads to its heading, and a query is never markup", async () => {
    const page = await newTab();
    await (await search(page, "force import")).filter({ hasText: "Importing" }).first().click();
    await page.locator("#main h2#importing").waitFor();
    expect(page.url()).toContain("#/reference/gradebooks?id=importing");
    await page.getByRole("searchbox").fill("<img src=nowhere> (xyzzy");
    await expect.poll(() => page.getByRole("search").locator("mark").allInnerTexts()).toContain("src");
    expect(await page.getByRole("search").locator("img").count()).toBe(0);
    await page.getByRole("searchbox").fill("<xyzzy> (xyzzy");
    await page.getByText("No results").waitFor();
});

test("a question with a typo finds its page", async () => {
    const results = await search(await newTab(), "how do I conect to Moodle?");
    expect(await results.first().getAttribute("href")).toContain("#/guides/moodle");
});

test("a link to a heading that starts with a digit leads to it", async () => {
    const page = await newTab();
    await page.goto(`${server.url}manual.html#/CHANGELOG`);
    await page.locator('#main p a[href$="100---2027-01-03"]').first().click();
    const id = page.url().split("?id=")[1]!;
    expect(await page.locator(`h2[id="${id}"]`).innerText()).toBe("1.0.0 - 2027-01-03");
});

test("on a narrow screen, Ctrl+K opens the search, and a click into it keeps it open", async () => {
    const page = await newTab();
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${server.url}manual.html`);
    await page.locator("#main h1").waitFor();
    await page.keyboard.press("Control+k");
    await page.locator(".search input:focus").click();
    await page.keyboard.type("exam");
    await page
        .locator(".sidebar.show")
        .getByText(/^Found \d+ results/)
        .waitFor();
});

test("a search that could not load a page says so, and works at the next key", async () => {
    const page = await newTab();
    await page.route("**/guides/grading.md", route => route.abort(), { times: 1 });
    await page.goto(`${server.url}manual.html`);
    await page.getByRole("searchbox").fill("backu");
    await page.getByText("The search could not be loaded").waitFor();
    await page.getByRole("searchbox").fill("backup");
    await page.getByText(/^Found \d+ results/).waitFor();
});

test("at 390 pixels no table of the reference scrolls sideways", async () => {
    const page = await newTab();
    await page.setViewportSize({ width: 390, height: 844 });
    const wide: string[] = [];
    for (const file of manualSources().filter(one => /^docs\/reference\/.*\.md$/.test(one))) {
        await page.goto(`${server.url}manual.html#/${file.slice("docs/".length, -".md".length)}`);
        await expect.poll(() => page.title()).toBe(`${/^# (.*)/.exec(textOf(file))![1]!} · Drydock`);
        const tables = page.locator("#main table");
        if (await tables.evaluateAll(all => all.some(table => table.scrollWidth > table.clientWidth))) wide.push(file);
    }
    expect(wide).toEqual([]);
    expect(await violations(page)).toEqual([]);
});
