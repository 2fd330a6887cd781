/** The studio with the server gone. No VM starts. */
// @module-tag slow
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { playground } from "../../../src/course/format/playground/playground";
import { ensurePage } from "../../../src/hosting/server/page";
import { openBrowser } from "../../browser/chromium";
import { OfflineDialog } from "../../browser/offline-dialog";
import { ChangingSite } from "../offline/changing-site";
import { StudioPage } from "./studio-page";

/** The modules in these files of the built page. */
async function sourcesOf(paths: readonly string[]): Promise<string[]> {
    const dist = await ensurePage();
    const maps = paths.map(path => join(dist, `${path}.map`)).filter(existsSync);
    return maps.flatMap(map => (JSON.parse(readFileSync(map, "utf8")) as { sources: string[] }).sources);
}

test("a student's download has none of the studio, which works offline after one visit", async () => {
    const site = new ChangingSite();
    await site.start(["shared"]);
    onTestFinished(() => site.stop());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const studio = new StudioPage(await browser.context.newPage(), site.url);
    const { page } = studio;
    async function openStudio(network: "online" | "offline"): Promise<void> {
        await page.goto("about:blank");
        site.drops = () => network === "offline";
        await (await browser.context.newCDPSession(page)).send("Network.clearBrowserCache");
        await page.goto(`${site.url}#/studio`);
    }

    await page.goto(`${site.url}#/`);
    const dialog = await OfflineDialog.open(page);
    await dialog
        .row(playground.title)
        .getByRole("button", { name: /^Download \d/ })
        .click();
    await dialog.says("1 lesson available offline", 180_000);
    const sources = await sourcesOf([...new Set(site.asked)]);
    expect(sources.join()).toContain("src/web/app/main.ts");
    expect(sources.filter(path => /src\/(authoring|course\/proposals|web\/\w+\/studio)\//.test(path))).toEqual([]);
    await openStudio("offline");
    await studio.shows("The studio is not downloaded");

    await openStudio("online");
    await studio.button("New course").waitFor();
    const needed = site.asked.filter(path => path.startsWith("assets/studio-"));
    await expect
        .poll(() =>
            page.evaluate(
                async paths => (await Promise.all(paths.map(one => caches.match(one)))).every(Boolean),
                needed,
            ),
        )
        .toBe(true);

    await openStudio("offline");
    await studio.button("Copy a lesson").click();
    await page.getByRole("combobox").selectOption("images/flask");
    await studio.button("Copy").click();
    await studio.shows("This lesson is not downloaded");
    await page.reload();
    await studio.newCourse("On a train", "First", "Anything");
    await studio.openFile("lesson.md");
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("\n## One more {#more}");
    await studio.shows(/\d problems? in First/);
    await studio.enter("Publish");
    const [zip] = await Promise.all([page.waitForEvent("download"), studio.button("Download the folder").click()]);
    expect(zip.suggestedFilename()).toMatch(/^on-a-train-[0-9a-f]{8}\.zip$/);
});
