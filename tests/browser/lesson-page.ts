/** What a student repeatedly does in a lesson, wherever it is served. Without Vitest, so that benchmarks can use it too. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FrameLocator, Locator, Page } from "playwright-core";
import { until } from "../../src/shared/async/abort";
import { root } from "../../src/shared/node/project";
import { Student } from "./student";

/** The slowest thing to wait for: pip inside a build on a busy machine. */
export const SLOW = 600_000;

/** A file of the Flask lesson's solution. */
export const solution = (name: string): string =>
    readFileSync(join(root, "lessons/02-images/02-flask/solution", name), "utf8").trimEnd();

export class LessonPage {
    readonly student: Student;

    constructor(
        readonly page: Page,
        /** The page's address, with a slash at the end. */
        readonly url: string,
    ) {
        this.student = new Student(page);
    }

    async check(title: string): Promise<void> {
        const step = this.student.step(title);
        const button = step.getByRole("button", { name: /^Check/ });
        // a step that has passed automatically meanwhile needs no click
        if (await button.isVisible()) await button.click();
    }

    async passes(title: string): Promise<void> {
        await this.student.openStep(title);
        await this.check(title);
        const step = this.student.step(title);
        await step
            .getByText("(passed)")
            .first()
            .waitFor({ state: "attached", timeout: SLOW })
            .catch(async (cause: unknown) => {
                throw new Error(`"${title}" has not passed:\n${await step.innerText()}`, { cause });
            });
    }

    async saysWhy(title: string, why: string | RegExp): Promise<void> {
        await this.student.openStep(title);
        await this.student
            .step(title)
            .getByRole("button", { name: /^Check/ })
            .click();
        await this.student.step(title).getByText(why).first().waitFor({ timeout: SLOW });
    }

    /** Types a command that must exit with status 0. */
    async succeeds(command: string): Promise<void> {
        const { code } = await this.student.type(command, { timeout: SLOW });
        if (code !== 0) assert.fail(`${command} exited with ${code}:\n${await this.student.terminalText()}`);
    }

    async hasModules(...names: string[]): Promise<void> {
        const hasAll = async () => {
            const { modules } = await this.student.type("true");
            return names.every(name => modules.includes(name)) || undefined;
        };
        await until(hasAll, { every: 1_000, timeout: 120_000, what: `Loading the modules ${names.join(", ")}` });
    }

    async terminalShows(text: string): Promise<void> {
        const shown = () => (text.includes("\n") ? this.student.terminalText() : this.student.unwrappedText());
        await until(async () => (await shown()).includes(text) || undefined, {
            every: 100,
            timeout: 60_000,
            what: `"${text}" in the terminal`,
        }).catch(async () => assert.fail(`The terminal lacks "${text}":\n${await this.student.terminalText()}`));
    }

    get address(): Locator {
        return this.page.getByRole("textbox", { name: "Address in the machine" });
    }

    /** The guest's page. The runner shows it one frame deeper, inside its host document. */
    async previewed(): Promise<FrameLocator> {
        const pane = this.page.locator('section[aria-label="Preview"] iframe[src]');
        const isRunner = (await pane.getAttribute("src", { timeout: SLOW }))?.includes("/preview-runner.html");
        return isRunner ? pane.contentFrame().frameLocator("iframe") : pane.contentFrame();
    }

    async previewShows(port: number, text: string | RegExp): Promise<void> {
        await this.address.fill(`localhost:${port}/`);
        await this.address.press("Enter");
        await (await this.previewed()).getByText(text).waitFor({ timeout: SLOW });
    }

    /** Opens the Flask lesson and waits for a prompt, with the engine up. */
    async start(): Promise<void> {
        await this.student.open(this.url);
        await this.succeeds("docker ps");
        await this.terminalShows("CONTAINER ID");
    }

    /** The Flask lesson's first step. */
    async writeApp(): Promise<void> {
        await this.saysWhy("Write the app", /app\.py/);
        await this.student.writeFile("app.py", solution("app.py"));
        await this.student.writeFile("requirements.txt", solution("requirements.txt"));
        await this.student.type("cat app.py requirements.txt");
        await this.terminalShows("flask==3.1.3");
        await this.passes("Write the app");
    }

    /** After a reload, a step is still passed and a file is still in the machine. */
    async findsAgain(step: string, file: string, text: string): Promise<void> {
        await this.page.reload();
        await this.student.ready();
        await this.student.step(step).getByText("(passed)").first().waitFor({ state: "attached" });
        // the machine may have been kept while the next command was typed: then that one stands at the prompt again
        await this.student.focusTerminal();
        await this.page.keyboard.press("Control+u");
        await this.student.type(`cat /workspace/${file}`);
        await this.terminalShows(text);
    }
}
