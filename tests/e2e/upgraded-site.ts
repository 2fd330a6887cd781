/** One browser profile, and a site at one address whose page and image change. */
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer } from "../../src/hosting/server/server";
import { openBrowser, type Browser } from "../browser/chromium";
import { Student } from "../browser/student";
import { SLOW } from "./visit";

export class UpgradedSite {
    readonly student: Student;
    #server: RunningServer | undefined;

    static async open(): Promise<UpgradedSite> {
        const browser = await openBrowser();
        return new UpgradedSite(browser, browser.context.pages()[0] ?? (await browser.context.newPage()));
    }

    private constructor(
        private readonly browser: Browser,
        readonly page: Page,
    ) {
        this.student = new Student(page);
    }

    /** Restarts the server at the same address, which the browser's storage belongs to. All three are folders. */
    async serve(image: string, earlier: string[] = [], dist?: string): Promise<string> {
        const portOf = (url: string | undefined): number => (url ? Number(new URL(url).port) : 0);
        const ports = { port: portOf(this.#server?.url), previewPort: portOf(this.#server?.previewUrl) };
        dist ??= await ensurePage();
        await this.#server?.close();
        this.#server = await startServer({ ...ports, dist, image, earlier: async () => earlier });
        return this.#server.url;
    }

    async prints(command: string, line: string): Promise<void> {
        await this.student.type(command);
        await expect.poll(() => this.student.terminalText(), { timeout: 60_000 }).toContain(`\n${line}\n`);
    }

    /** `moment` tells this response from those in the restored scrollback. */
    containerRuns(moment: string): Promise<void> {
        return this.prints(`docker ps --format '${moment}: {{.Names}} {{.State}}'`, `${moment}: clock running`);
    }

    checkpoint(name: string): Locator {
        return this.page.getByRole("dialog").getByRole("listitem").filter({ hasText: name });
    }

    async openCheckpoints(): Promise<void> {
        await this.page.getByRole("button", { name: "Reset" }).click();
        await this.page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
    }

    async save(name: string): Promise<void> {
        const { page } = this;
        await this.openCheckpoints();
        await page.getByRole("textbox", { name: "Name" }).fill(name);
        await page.getByRole("button", { name: "Save checkpoint" }).click();
        await this.checkpoint(name).waitFor({ timeout: SLOW });
        expect(await page.getByRole("dialog").textContent()).not.toContain("files and progress only");
        await page.keyboard.press("Escape");
    }

    async reload(): Promise<void> {
        await this.page.reload();
        await this.student.ready();
    }

    async close(): Promise<void> {
        await this.browser.close();
        await this.#server?.close();
    }
}
