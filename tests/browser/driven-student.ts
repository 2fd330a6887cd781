/** The interface as a student uses it, in a browser behind a `Driver`. */
import { until } from "../../src/shared/async/abort";
import { messageOf } from "../../src/shared/errors";
import type { Driver } from "./driver";
import type { CommandMeasure } from "./student";

/** Milliseconds after which the page counts as hung. Generous, because the machines that run this are slow. */
const PATIENCE = 90_000;
/** For what the VM does: the slowest is pip inside a build. */
const VM_PATIENCE = 600_000;

const OPEN_STEP = "section.step.current";

export class DrivenStudent {
    constructor(readonly driver: Driver) {}

    /** Polls until `probe` has a result. A failure shows what the page says. */
    async waitFor<T>(what: string, probe: () => Promise<T | undefined | null | false>, timeout = PATIENCE): Promise<T> {
        // each look takes CPU time from the VM
        const every = timeout === PATIENCE ? 200 : 1_000;
        try {
            return await until(async () => (await probe()) || undefined, { every, timeout, what });
        } catch (cause) {
            const page = await this.driver.evaluate(() => document.body.innerText);
            const frames = await this.driver.frameTexts();
            // a run's summary has only the first lines
            const why = messageOf(cause).split("\n")[0];
            const shown = [page, ...frames].join("\n--\n");
            throw new Error(`Waited in vain for ${what}. ${why}\nThe page says:\n${shown}`, { cause });
        }
    }

    /** Waits for a prompt with the engine up. */
    async ready(): Promise<void> {
        await this.waitFor("a prompt", () =>
            this.driver.evaluate(() =>
                ["engine", "prompt"].every(moment => performance.getEntriesByName(`drydock:${moment}`).length > 0),
            ),
        );
    }

    /** Clicks the first enabled element that matches, has this text and is not covered, once there is one. */
    async click(selector: string, text = ""): Promise<void> {
        const middle = (wanted: string, containing: string) => {
            for (const element of document.querySelectorAll(`:is(${wanted}):not(:disabled, [aria-disabled="true"])`)) {
                if (!element.textContent?.includes(containing)) continue;
                element.scrollIntoView({ block: "nearest", behavior: "instant" });
                const { left, top, width, height } = element.getBoundingClientRect();
                const [x, y] = [left + width / 2, top + height / 2];
                if (element.contains(document.elementFromPoint(x, y))) return { x, y };
            }
            return null;
        };
        let last: string | undefined;
        const { x, y } = await this.waitFor(`${selector} ${text}`, async () => {
            const point = await this.driver.evaluate(middle, selector, text);
            // twice in the same place: a step that opens moves what is below it
            const isStill = JSON.stringify(point) === last;
            last = JSON.stringify(point);
            return isStill && point;
        });
        await this.driver.click(x, y);
    }

    async sees(selector: string, text: string): Promise<void> {
        await this.waitFor(`"${text}" in ${selector}`, () => this.#has(selector, text));
    }

    terminalShows(text: string): Promise<void> {
        return this.sees(".xterm-rows", text);
    }

    /** Types a command that must be the next to exit, with status 0. */
    async run(command: string): Promise<CommandMeasure> {
        const exited = () =>
            this.driver.evaluate(() =>
                performance.getEntriesByName("drydock:command").map(entry => ({
                    ...((entry as PerformanceMark).detail as Omit<CommandMeasure, "seconds">),
                    seconds: entry.duration / 1000,
                })),
            );
        const before = (await exited()).length;
        await this.click(".xterm-screen");
        await this.driver.type(command);
        await this.driver.press("Enter");
        const next = await this.waitFor(command, async () => (await exited())[before], VM_PATIENCE);
        if (next.command === command && next.code === 0) return next;
        const shown = await this.driver.evaluate(() => document.querySelector<HTMLElement>(".xterm-rows")?.innerText);
        throw new Error(`After typing "${command}", "${next.command}" exited with ${next.code}:\n${shown}`);
    }

    async openStep(title: string): Promise<void> {
        await this.waitFor(`the step "${title}"`, async () => {
            if (await this.#has(`${OPEN_STEP} h2`, title)) return true;
            await this.click("section.step h2 button", title);
            return false;
        });
    }

    /** Waits until the step has passed, by itself or after Check. */
    async passes(id: string): Promise<void> {
        await this.waitFor(
            `the step ${id} to pass`,
            async () => {
                if (await this.#has(`#step-${id} h2`, "(passed)")) return true;
                // not with the mouse: the button may go at any moment
                await this.driver.evaluate(
                    step => document.querySelector<HTMLElement>(`#step-${step} .actions button`)?.click(),
                    id,
                );
                return false;
            },
            VM_PATIENCE,
        );
    }

    /** A checkpoint is listed when it is saved. */
    async hasCheckpoint(name: string): Promise<void> {
        await this.waitFor(`the checkpoint "${name}"`, async () => {
            await this.click('button[aria-label="Reset"]');
            await this.click('[role="menuitem"]', "Restore a checkpoint");
            await this.sees('[role="dialog"]', "");
            const isListed = await this.#has('[role="dialog"] li', name);
            // not with the mouse: the dialog grows when its list has been read, which moves the button
            await this.waitFor("the dialog to close", async () => {
                await this.driver.press("Escape");
                return !(await this.#has('[role="dialog"]', ""));
            });
            return isListed;
        });
    }

    async previewShows(address: string, text: string): Promise<void> {
        await this.click('[aria-label="Address in the machine"]');
        await this.driver.control("a");
        await this.driver.type(address);
        await this.driver.press("Enter");
        await this.waitFor(
            `"${text}" in the preview of ${address}`,
            async () => (await this.driver.frameTexts()).some(shown => shown.includes(text)),
            VM_PATIENCE,
        );
    }

    #has(selector: string, text: string): Promise<boolean> {
        return this.driver.evaluate(
            (wanted, containing) =>
                [...document.querySelectorAll(wanted)].some(one =>
                    one.textContent?.replaceAll("\u00a0", " ").includes(containing),
                ),
            selector,
            text,
        );
    }
}
