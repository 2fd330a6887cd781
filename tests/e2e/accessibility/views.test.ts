/** Views that only a running cluster or machine fills, shown with sample data instead. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import type { Page } from "playwright-core";
import { build, preview, type InlineConfig, type PreviewServer } from "vite";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { pageHtml, pages, type OwnPage } from "../../../src/sandbox/preview/error-pages/pages";
import { workerPages } from "../../../src/sandbox/preview/error-pages/worker-pages";
import { inEnglish } from "../../../src/shared/i18n/translate";
import { catalogs } from "../../../src/hosting/server/catalog-build";
import { viteEmbed } from "../../../src/shared/node/embed-plugins";
import { root } from "../../../src/shared/node/project";
import { violations } from "../../browser/axe";
import { openBrowser, type Browser } from "../../browser/chromium";
import { KeyboardUser } from "../../browser/keyboard-user";
import { press, shows } from "../class/class-room";
import { audit } from "./audit";
import { clippedBySpacing, faintLines, smallTargets } from "./measures";

const outDir = mkdtempSync(join(tmpdir(), "drydock-samples-"));
let server: PreviewServer;
let browser: Browser;
let page: Page;

beforeAll(async () => {
    const config: InlineConfig = {
        configFile: false,
        logLevel: "error",
        root: join(root, "tests/unit/web/ui/samples"),
        plugins: [svelte(), viteEmbed(), catalogs()],
        // no sample opens the editor, which would take most of the build's time
        build: { outDir, minify: false, rolldownOptions: { external: /^\.\/(monaco-(?!messages)\w+|surface)$/ } },
        preview: { host: "127.0.0.1", port: 0 },
    };
    await build(config);
    server = await preview(config);
    browser = await openBrowser();
    page = browser.context.pages()[0]!;
});
afterAll(async () => {
    await browser?.close();
    await server?.close();
    rmSync(outDir, { recursive: true, force: true });
});

async function open(sample: string): Promise<void> {
    await page.goto(`${server.resolvedUrls!.local[0]}?${sample}`);
    await page.locator(".notices").waitFor({ state: "attached" });
}

describe.each([
    [1440, "light"],
    [1440, "dark"],
    [390, "light"],
    [320, "dark"],
] as const)("at %i pixels in the %s theme", (width, colorScheme) => {
    beforeEach(async () => {
        await page.setViewportSize({ width, height: 844 });
        await page.emulateMedia({ colorScheme });
    });

    test.each([
        ["swarm", "cluster", "no suitable node"],
        ["kafka", "cluster", "orders-1"],
        ["cassandra", "cluster", "in 2 ranges"],
        ["hdfs", "cluster", "words.txt #1"],
        ["labstore", "cluster", "colour"],
        ["kubernetes", "lab", "ImagePullBackOff"],
        ["compose", "lab", "shop_front"],
    ] as const)("%s", async (sample, pane, text) => {
        await open(sample);
        await new KeyboardUser(page).goTo(pane);
        await shows(page, text);
        await audit(page, `${sample} ${colorScheme}`);
    });

    test("checkpoints, whose buttons leave the focus in the dialog", async () => {
        await open("compose");
        await press(page, "Reset");
        await page.getByRole("menuitem", { name: "Restore a checkpoint" }).click();
        await press(page, "Name Before the experiment");
        await audit(page, `checkpoints ${colorScheme}`);
        const user = new KeyboardUser(page);
        await user.fill(/^Name$/, "Another");
        await user.press("Save checkpoint");
        await page.locator(".dialog form.new:focus").waitFor();
    });

    // All have one template. These fill it in each way: with code, with plain advice, and without a link.
    test.each<OwnPage>([
        pages.noListener(5000, false),
        pages.notReady(5000, false),
        workerPages.pageGone,
        pages.noRunner(),
    ])("the preview's page $title.id", async own => {
        await page.goto("about:blank");
        await page.setContent(pageHtml(own));
        await audit(page, `${inEnglish(own.title)} ${colorScheme}`);
    });
});

test("the focus returns from the last message when it is dismissed", async () => {
    await open("compose");
    await press(page, "Reset");
    await page.getByRole("menuitem", { name: /^Reset progress/ }).click();
    await press(page, "Reset progress");
    await page.locator('[aria-label="Reset"]:focus').waitFor();
    await page.getByRole("button", { name: "Dismiss" }).press("Enter");
    await page.locator('[aria-label="Reset"]:focus').waitFor();
});

test.each(["light", "dark"] as const)(
    "at 390 pixels a message covers no part of the terminal: %s",
    async colorScheme => {
        await page.setViewportSize({ width: 390, height: 844 });
        await page.emulateMedia({ colorScheme });
        await open("compose");
        await press(page, "Reset");
        await page.getByRole("menuitem", { name: /^Reset progress/ }).click();
        await press(page, "Reset progress");
        await page.keyboard.press("Alt+3");
        await page.locator("#pane-terminal").waitFor();
        const message = (await page.locator(".notice").boundingBox())!;
        const panes = async () => (await page.locator(".app main").boundingBox())!;
        const beside = await panes();
        expect(message.y + message.height).toBeLessThanOrEqual(beside.y);
        expect(await violations(page)).toEqual([]);
        await page.getByRole("button", { name: "Dismiss" }).click();
        await expect.poll(async () => (await panes()).height).toBeCloseTo(beside.height + message.height, 0);
    },
);

test("a preview page that retries has only the fault that the report lists under 2.2.1", async () => {
    await page.goto("about:blank");
    await page.setContent(pageHtml({ ...pages.noListener(5000, true), retry: 600 })); // no reload while axe runs
    expect(await violations(page)).toEqual([expect.stringMatching(/^meta-refresh:/)]);
});

test("each measure finds a fault", async () => {
    await page.goto("about:blank");
    await page.setContent(`<button tabindex="-1" style="height: 20px">x</button><input style="border: 1px solid #aaa">
        <p style="font-family: monospace; width: 10ch; overflow: hidden">0123456789</p>`);
    for (const measure of [smallTargets, faintLines, clippedBySpacing])
        expect(await page.evaluate(measure), measure.name).toHaveLength(1);
});
