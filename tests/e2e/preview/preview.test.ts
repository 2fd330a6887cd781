// @module-tag slow
import type { BrowserContext } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { siteSuite } from "./site-suite";
import { openStage, type Stage } from "./stage";
import { Tab } from "./tab";

let stage: Stage;
let context: BrowserContext;
let tab: Tab;

beforeAll(async () => {
    stage = await openStage();
    context = await stage.browser.newContext();
});
afterAll(async () => stage.close());

// The runner on a static host: tests/deployments/preview.test.ts.
describe.each(["localhost", "a plain-http name"] as const)("on %s", deployment => siteSuite(deployment, () => stage));

describe("the service worker", () => {
    beforeEach(async () => {
        tab = await Tab.open(context, stage.urls.localhost);
    });
    afterEach(async () => Promise.all(context.pages().map(page => page.close())));

    test("two tabs of Drydock, each with its own machine, do not mix", async () => {
        const tabs = { a: tab, b: await Tab.open(context, stage.urls.localhost) };
        for (const name of ["a", "b"] as const) {
            await tabs[name].page.evaluate(name => ((window.tab = name), window.preview.open(5000, "/tab")), name);
            await tabs[name].shown.getByRole("heading", { name: `tab ${name}` }).waitFor();
        }
        for (const name of ["a", "b", "a"] as const) {
            expect(await tabs[name].run(`fetch("/tab").then(r => r.text())`)).toContain(`tab ${name}`);
            await tabs[name].shown.getByRole("link", { name: "Again" }).press("Enter");
            await tabs[name].page.getByText("5000 /tab?again Tab").waitFor();
            expect(await tabs[name].text("h1")).toBe(`tab ${name}`);
        }
    });

    test("a preview in a tab of its own has WebSockets, and says when the machine's tab is closed", async () => {
        const alone = await context.newPage();
        await alone.goto((await tab.page.evaluate(() => window.preview.url(5000, "/chat")))!);
        await alone.frameLocator("iframe").getByText("4000 as asked true").waitFor();
        await tab.page.close();
        await alone.reload();
        await alone.frameLocator("iframe").getByRole("heading", { name: "The machine's page is closed" }).waitFor();
    });

    test("a page of the guest alone in a tab, where nothing would confine it", async () => {
        await tab.open(5000, "/about");
        const alone = await context.newPage();
        const response = await alone.goto(`${stage.server.previewUrl}p/5000/about`);
        expect(response?.status()).toBe(403);
        expect(await alone.locator("body").textContent()).toContain("inside Drydock only");
    });

    test("only Drydock's page can frame the bridge", async () => {
        const frame = await tab.open(5000, "/about");
        await tab.run(
            `new Promise(resolve => { const f = document.createElement("iframe"); f.src = "/bridge.html"; f.onload = resolve; document.body.append(f) })`,
        );
        const inner = frame.childFrames()[0];
        expect(inner?.url() === `${stage.server.previewUrl}bridge.html`).toBe(false);
    });
});

test("a worker of an older build is replaced before the first page is shown", async () => {
    const old = await stage.browser.newContext();
    try {
        stage.install(code => code.replaceAll(/\bPROTOCOL = \d+\b/g, "PROTOCOL = 0"));
        // The old bridge frame and worker agree; the page is from the new build and answers nothing in the old protocol.
        const before = await Tab.open(old, stage.urls.localhost);
        await before.request(5000, "/about");
        await before.shown.getByRole("heading", { name: "Drydock was updated" }).waitFor();
        stage.install();
        await before.page.reload();
        await before.page.waitForFunction(() => window.readyOutcome === "ready");
        await before.request(5000, "/about");
        await before.shown.getByRole("heading", { name: "About first" }).waitFor();
    } finally {
        stage.install();
        await old.close();
    }
});
