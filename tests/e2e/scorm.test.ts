/** SCORM packages in scorm-again's SCORM 1.2 player. */
// @module-tag slow
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { root } from "../../src/shared/node/project";
import { writeScorm } from "../../src/classroom/scorm/package/write-scorm";
import { openBrowser, type Browser } from "../browser/chromium";
import { step } from "../browser/step";
import { Student } from "../browser/student";
import { serveStatic, writeTestSite, type StaticServer } from "../deployments/static-site";
import { gradedCourse } from "./graded-course";

interface Cmi {
    suspend_data: string;
    core: { student_id: string; lesson_status: string; score: { raw: string } };
}

/** An LMS as far as the package can tell: it loads a student's record and frames the launch page. */
const PLAYER = `<!doctype html><title>LMS</title><script src="scorm12.js"></script><iframe width="800" height="500"></iframe><script>
const { activity, cmi } = JSON.parse(new URLSearchParams(location.search).get("launch"));
window.API = new Scorm12API({ logLevel: 5 });
API.loadFromJSON({ cmi });
API.on("LMSCommit", () => (window.committed = JSON.parse(JSON.stringify(API.cmi))));
document.querySelector("iframe").src = activity + "/launch.html";
</script>`;

const folder = mkdtempSync(join(tmpdir(), "drydock-scorm-"));
const [siteFolder, lmsFolder] = [join(folder, "host/docker"), join(folder, "lms")];
let host: StaticServer;
let lms: StaticServer;
let browser: Browser;

beforeAll(async () => {
    const files = [...gradedCourse.files].map(([path, content]) => [path.replace(/^lessons\//, ""), content] as const);
    const { site } = await writeTestSite(siteFolder, { courses: new Map([["graded", new Map(files)]]), scorm: true });
    mkdirSync(lmsFolder);
    writeFileSync(join(lmsFolder, "index.html"), PLAYER);
    copyFileSync(join(root, "node_modules/scorm-again/dist/scorm12.js"), join(lmsFolder, "scorm12.js"));
    [host, lms, browser] = await Promise.all([serveStatic(dirname(siteFolder)), serveStatic(lmsFolder), openBrowser()]);
    for (const [activity, url] of Object.entries({ hosted: `${host.url}docker/`, contained: undefined })) {
        const file = join(folder, `${activity}.zip`);
        await writeScorm({ file, folder: siteFolder, site, url, only: ["basics/ports"] });
        for (const [path, bytes] of Object.entries(unzipSync(readFileSync(file)))) {
            mkdirSync(dirname(join(lmsFolder, activity, path)), { recursive: true });
            writeFileSync(join(lmsFolder, activity, path), bytes);
        }
    }
});

afterAll(async () => {
    await Promise.all([browser?.close(), host?.close(), lms?.close()]);
    rmSync(folder, { recursive: true, force: true });
});

async function launch(activity: string, cmi: object) {
    const player = await browser.context.newPage();
    await player.goto(`${lms.url}?${new URLSearchParams({ launch: JSON.stringify({ activity, cmi }) })}`);
    const opened = browser.context.waitForEvent("page");
    await player.frameLocator("iframe").getByRole("button", { name: "Open the lessons" }).click();
    const page = await opened;
    const committed = () => player.evaluate(() => (window as { committed?: Cmi }).committed);
    const standing = () => committed().then(one => [one?.core.lesson_status, one?.core.score.raw]);
    return { player, page, committed, standing, close: () => Promise.all([page.close(), player.close()]) };
}

const answer = (page: Page, name: string) => page.getByRole("radio", { name, exact: true }).click();

async function check(page: Page): Promise<void> {
    await new Student(page).ready();
    // the step may pass by itself at any moment, and the button is gone then
    await page.evaluate(() =>
        [...document.querySelectorAll("button")].find(one => one.innerText.trim() === "Check")?.click(),
    );
}

test("the manifest is XML, and lists every file of the package", async () => {
    const page = await browser.context.newPage();
    const listed = await page.evaluate(
        text => {
            const manifest = new DOMParser().parseFromString(text, "application/xml");
            const files = [...manifest.querySelectorAll("resource[href='launch.html'] > file")];
            return manifest.querySelector("parsererror")
                ? []
                : files.map(one => decodeURIComponent(one.getAttribute("href")!));
        },
        readFileSync(join(lmsFolder, "hosted/imsmanifest.xml"), "utf8"),
    );
    expect(["imsmanifest.xml", ...listed]).toEqual(Object.keys(unzipSync(readFileSync(join(folder, "hosted.zip")))));
    expect(readFileSync(join(siteFolder, "_headers"), "utf8")).not.toMatch(
        /^\/(\*|index\.html)?\n( .*\n)*? .*Opener-Policy/m,
    );
    await page.close();
});

test("a student starts on a hosted site and finishes in a package", async () => {
    let saved: Cmi;

    await step("a hosted site reports a score to an LMS on another origin", async () => {
        const { page, player, committed, standing, close } = await launch("hosted", { core: { student_id: "ada" } });
        await expect.poll(standing).toEqual(["incomplete", "0"]);
        await page.getByRole("button", { name: "Hint (costs 0.2 points)" }).click();
        await answer(page, "80");
        await check(page);
        await expect.poll(standing).toEqual(["incomplete", "60"]);
        await player.frameLocator("iframe").getByText("Your score: 60 %.").waitFor();
        saved = (await committed())!;
        expect(saved.suspend_data.length).toBeLessThanOrEqual(4096);
        await close();
    });

    await step(
        "another student on the same computer starts with nothing, and is told when the LMS's page is gone",
        async () => {
            const { page, player, standing, close } = await launch("hosted", { core: { student_id: "grace" } });
            await expect.poll(standing).toEqual(["incomplete", "0"]);
            await player.close();
            await page.getByRole("button", { name: "Hint (costs 0.2 points)" }).click();
            await page.getByText("Your results are not reaching the LMS. Its page was closed.").waitFor();
            await close();
        },
    );

    await step(
        "a package that contains the site resumes from the LMS's record alone, and reports completion",
        async () => {
            const { suspend_data, core } = saved;
            const cmi = {
                suspend_data,
                core: { student_id: "ada", lesson_status: core.lesson_status, score: core.score },
            };
            const { page, committed, standing, close } = await launch("contained", cmi);
            await expect.poll(async () => (await committed())?.suspend_data).toBe(suspend_data);
            expect(
                await page.evaluate(
                    () => Object.entries(localStorage).find(([key]) => key.endsWith("drydock.student"))?.[1] as string,
                ),
            ).toBe(suspend_data.split(".")[1]);
            await answer(page, "No");
            await check(page);
            await expect.poll(standing).toEqual(["completed", "93.33"]);
            await close();
        },
    );
});
