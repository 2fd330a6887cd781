/** The studio as an author uses it. With DRYDOCK_PICTURES=docs/pictures, the tests also take the guide's pictures. */
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { LessonPage, SLOW } from "../../browser/lesson-page";

export class StudioPage extends LessonPage {
    constructor(page: Page, url: string) {
        super(page, url);
        page.setDefaultTimeout(90_000);
    }

    button(name: string | RegExp): Locator {
        return this.page.getByRole("button", { name, exact: true });
    }

    async shows(text: string | RegExp): Promise<void> {
        await this.page.getByText(text).filter({ visible: true }).first().waitFor();
    }

    async newCourse(course: string, lesson: string, summary: string, more?: () => Promise<unknown>): Promise<void> {
        await this.page.goto(`${this.url}#/studio`);
        await this.button("New course").click();
        await this.page.getByLabel("Course title").fill(course);
        await this.page.getByLabel("Lesson title").fill(lesson);
        await this.page.getByLabel("What students learn").fill(summary);
        await more?.();
        await this.button("Create").click();
        await this.shows("The lesson has no steps yet");
    }

    async enter(mode: string): Promise<void> {
        const button = this.page.getByRole("navigation", { name: "Studio" }).getByRole("button", { name: mode });
        await button.click();
        await button.and(this.page.locator("[aria-current]")).waitFor();
        await this.settled();
    }

    /** Rejects with the studio's message if its work has failed. */
    async settled(timeout = SLOW): Promise<void> {
        // the terminal has a Cancel button of its own while a command waits for the prompt
        const sheet = this.page.locator(".studio-sheet");
        await sheet.locator(this.button("Cancel")).waitFor({ state: "detached", timeout });
        const problems = await sheet.locator("[role=alert]").allInnerTexts();
        if (problems.length > 0) throw new Error(problems.join("\n"));
    }

    async press(name: string | RegExp): Promise<void> {
        await this.button(name).click();
        await this.settled();
    }

    /** `what`: a button, or a step's title and an item of its menu. */
    async record(what: string | [string, string], work: () => Promise<unknown>): Promise<void> {
        if (typeof what === "string") await this.button(what).click();
        else {
            await this.button(`More for ${what[0]}`).click();
            await this.page.getByRole("menuitem", { name: what[1] }).click();
        }
        await this.settled();
        await this.button("Stop").waitFor();
        await this.student.skipEnded();
        await work();
        await this.press("Stop");
    }

    /** Typed line by line, YAML could take a suggestion at Enter. */
    async pasteFile(name: string, text: string): Promise<void> {
        await this.student.writeFile(name, "");
        await this.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
        await this.page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
        await this.page.keyboard.press("Control+v");
        await this.page.locator(".monaco-editor:visible .view-line").nth(1).waitFor();
        await this.page.keyboard.press("Control+s");
        await this.page.getByText(", not saved yet").waitFor({ state: "detached" });
    }

    async describe(title: string, text?: string): Promise<void> {
        await this.page.getByLabel(/^\s*(Title|What is different)/).fill(title);
        if (text !== undefined) await this.page.getByLabel("Text for students").fill(text);
    }

    async add(title: string, text?: string): Promise<void> {
        await this.describe(title, text);
        await this.press("Add to the lesson");
    }

    /** Resolves to what the page says of the proof. */
    async prove(): Promise<string> {
        await this.enter("Prove");
        await this.button("Prove the lesson").click();
        await this.page.getByRole("table").waitFor();
        await this.settled(3 * SLOW);
        return this.page.getByRole("main").innerText();
    }

    /** Resolves to the file's path. */
    async download(button: string, folder: string): Promise<string> {
        const [download] = await Promise.all([this.page.waitForEvent("download"), this.button(button).click()]);
        const path = join(folder, download.suggestedFilename());
        await download.saveAs(path);
        return path;
    }

    /** Puts the cursor at the start of a file under Edit. */
    async openFile(name: string): Promise<void> {
        await this.page.getByRole("treeitem", { name, exact: true }).click();
        await this.page.getByRole("textbox", { name: `${name},` }).waitFor({ state: "attached" });
        await this.page.locator(".monaco-editor:visible").first().click();
        await this.page.keyboard.press("Control+Home");
    }

    async picture(name: string): Promise<void> {
        const folder = process.env.DRYDOCK_PICTURES;
        if (folder) await this.page.screenshot({ path: join(folder, `studio-${name}.png`) });
    }
}
