/** Picking and dragging a remix, and the editor's help with programs. Neither needs a machine. */
// @module-tag slow
import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { readUploaded } from "../../../src/authoring/read-lessons";
import { importFile } from "../../../src/authoring/studio/drafts/import-course";
import { checkKinds } from "../../../src/course/checks/registry";
import { writePackage } from "../../../src/course/format/packaging/course-package";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { violations } from "../../browser/axe";
import { openBrowser, type Browser } from "../../browser/chromium";
import { servePage } from "../page-server";
import { StudioPage } from "./studio-page";

const server = servePage("none", { files: new Map() });
let browser: Browser;
let studio: StudioPage;
let complaints: string[];

beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser.close());

beforeEach(async () => {
    studio = new StudioPage(await browser.context.newPage(), server().url);
    complaints = [];
    studio.page.on("pageerror", error => complaints.push(String(error)));
});

afterEach(async () => {
    await studio.page.close();
    expect(complaints).toEqual([]);
});

async function download(button: string) {
    const [file] = await Promise.all([studio.page.waitForEvent("download"), studio.button(button).click()]);
    return { name: file.suggestedFilename(), buffer: readFileSync(await file.path()) };
}

test("lessons are picked, dragged and changed, and the remix opens for a student and on a server", async () => {
    const { page } = studio;
    const [LIMITS, FLASK, SHIP] = [
        "Resource limits and restart policies",
        "Flask in a container",
        "Project: ship an application",
    ];
    const part = (title: string) => page.getByRole("region", { name: title, exact: true });
    const rows = (title: string) => part(title).locator(".row").allInnerTexts();
    const source = part("Drydock's lessons");
    await page.setViewportSize({ width: 1440, height: 2600 });
    await page.goto(`${studio.url}#/studio`);
    await studio.button("Remix Drydock's course").click();
    await page.getByLabel("Course title").fill("Cloud 101");
    await page.getByLabel("Summary").fill("Two weeks.");
    await studio.button("Create").click();

    for (const title of ["Containers", "Images", "Projects"]) await source.getByText(title, { exact: true }).click();
    await studio.button(`Add ${LIMITS}`).click();
    await expect.poll(() => rows("Part 1")).toEqual([LIMITS]);
    await source.getByRole("listitem").filter({ hasText: FLASK }).dragTo(part("Part 1").getByRole("heading"));
    await expect.poll(() => rows("Part 1")).toEqual([FLASK, LIMITS]);
    await page.getByLabel("Title of a new part").fill("Week 2");
    await page.getByLabel("What it teaches").fill("Building.");
    await studio.button("Add the part").click();
    await part("Week 2").waitFor();
    await studio.button(`Add ${SHIP}`).click();
    await expect.poll(() => rows("Week 2")).toEqual([SHIP]);
    await studio.button(`Move ${FLASK} down`).click();
    await expect.poll(() => rows("Part 1")).toEqual([LIMITS, FLASK]);
    await page.keyboard.press("Enter");
    await expect.poll(() => rows("Week 2")).toEqual([FLASK, SHIP]);

    await part("Part 1").getByText("6 steps").click();
    await page.getByLabel("Too many processes", { exact: true }).uncheck();
    await studio.shows("6 steps, 1 change");
    expect(await violations(page)).toEqual([]);
    await studio.button("Replace checks of Too much memory").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("textbox").fill('points: "5');
    await studio.button("Save").click();
    await studio.shows("The YAML has a mistake");
    await dialog.getByRole("textbox").fill("points: 5");
    await studio.button("Save").click();
    await studio.button("Replace text of Choose a memory limit").click();
    expect(await dialog.getByRole("textbox").inputValue()).toContain("A useful limit");
    await dialog.getByRole("textbox").fill('Use the **"lecture\'s"** rule:\n\n- measure it\n');
    await dialog.getByRole("region", { name: "Preview" }).getByRole("strong").waitFor();
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    await studio.shows("Save your changes, or discard them.");
    await studio.button("Save").click();
    await studio.shows("6 steps, 3 changes");
    await studio.shows("builds on containers/lifecycle, which this course lacks");

    await studio.button("Move Week 2 up").click();
    await studio.button("Rename Part 1").click();
    await page.getByLabel("Title", { exact: true }).fill("Limits");
    await studio.button("Save").click();
    await expect.poll(() => page.locator(".heading h2").allInnerTexts()).toEqual(["Week 2", "Limits"]);
    await studio.enter("Prove");
    await studio.shows(`Prove ${LIMITS}`);
    await studio.button("Prove the lesson").waitFor();
    await studio.enter("Edit");
    await studio.shows("Choose a memory limit");

    await page.reload();
    await expect.poll(() => rows("Week 2"), { timeout: 30_000 }).toEqual([FLASK, SHIP]);
    await studio.enter("Publish");
    const packed = await download("Download the .drydock file");
    const zip = await download("Download the folder");

    // from the authors' own files, the fingerprints are the same and the hidden items are there
    const { files } = await importFile(new File([zip.buffer], zip.name));
    const uploaded = await readUploaded(await writePackage(files));
    const { course, problems } = parseCourse(uploaded.files, checkKinds);
    expect(problems.filter(({ code }) => code !== "lesson.missing-prerequisite")).toEqual([]);
    expect(course.parts[1]!.lessons[0]!.steps.find(({ id }) => id === "enough")!.prose).toContain(`"lecture's"`);
    expect(course.parts[0]!.lessons[1]!.steps.some(({ revealed }) => revealed)).toBe(true);

    await page.getByRole("link", { name: "Drydock: all courses" }).click();
    await studio.shows("Write a lesson in the studio");
    await page
        .locator("input[type=file]")
        .first()
        .setInputFiles({ ...packed, mimeType: "application/octet-stream" });
    await studio.shows("Cloud 101");
    const start = await page.locator('a[href*="@cloud-101"][href*="images/flask"]').first().getAttribute("href");
    await page.goto(studio.url + start!.replace(/images\/flask.*/, "containers/limits"));
    await studio.shows("Restart after a crash");
    expect(await page.getByText("Too many processes").count()).toBe(0);
});

test("Python and JavaScript get their libraries when such a file is opened, and names from other open files", async () => {
    const { page } = studio;
    const asked: string[] = [];
    page.on("request", request => asked.push(request.url()));
    await page.goto(`${studio.url}#/studio`);
    await studio.button("Copy a lesson").click();
    await page.getByRole("combobox").selectOption("projects/ship");
    await studio.button("Copy").click();
    await studio.openFile("lesson.md");
    expect(asked.join()).not.toContain("ruff");

    const typeAtEnd = async (file: string, text: string) => {
        await studio.openFile(file);
        await page.keyboard.press("Control+End");
        await page.keyboard.insertText(text);
    };
    await typeAtEnd("app.py", "print(nmae)\n");
    await page.locator(".squiggly-warning").waitFor({ state: "attached" });
    await page.keyboard.insertText("def");
    await page.locator(".squiggly-error").first().waitFor({ state: "attached" });

    await typeAtEnd("build.mjs", "\n");
    await typeAtEnd("main.js", "\n");
    await page.keyboard.type("mkdirS");
    await page.locator(".suggest-widget.visible").getByText("mkdirSync").waitFor();
    await page.keyboard.press("Tab");
    await page.locator(".squiggly-warning").waitFor({ state: "attached" });
});
