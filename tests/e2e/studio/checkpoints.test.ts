/** The studio in the VM, on a static site. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { serveStatic, writeTestSite } from "../../deployments/static-site";
import { StudioPage } from "./studio-page";

test("going back to a step restores its checkpoint, and the lesson is proved in the tab", async () => {
    const host = mkdtempSync(join(tmpdir(), "drydock-studio-"));
    onTestFinished(() => rmSync(host, { recursive: true }));
    await writeTestSite(join(host, "site"));
    const server = await serveStatic(host);
    onTestFinished(() => server.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const studio = new StudioPage(browser.context.pages()[0]!, `${server.url}site/`);
    let drawn = "";

    await step("two steps", async () => {
        await studio.newCourse("Data", "Volumes", "Create a volume, and remove it.");
        await studio.enter("Record");
        await studio.record("Record step 1", async () => {
            await studio.succeeds("docker volume create data; touch early; n=$SRANDOM; echo drawn=$n.");
            await expect.poll(() => studio.student.terminalText()).toMatch(/drawn=\d+\./);
            drawn = /drawn=(\d+)/.exec(await studio.student.terminalText())![1]!;
        });
        await studio.add("Create");
        await studio.record("Record step 2", () => studio.succeeds("docker volume rm data; mv early late"));
        await studio.add("Remove");
    });
    await step("back to the second", async () => {
        await studio.record(["Remove", "another right way"], () => studio.succeeds("docker volume remove data"));
        await studio.shows("The checks accept this way.");
        // a replay of the first step would have drawn another number
        await studio.succeeds(`test $n = ${drawn} -a ! -e late`);
        await studio.page.getByRole("treeitem", { name: "early" }).waitFor();
        await studio.add("the long name");
    });
    await step("the proof", async () => expect(await studio.prove()).toContain("The lesson is proved."));
});
