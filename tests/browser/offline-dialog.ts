/** The dialog "Offline use and backup", as a student uses it. */
import type { Locator, Page } from "playwright-core";

export class OfflineDialog {
    readonly dialog: Locator;

    private constructor(page: Page) {
        this.dialog = page.getByRole("dialog", { name: "Offline use and backup" });
    }

    static async open(page: Page): Promise<OfflineDialog> {
        await page.getByRole("button", { name: "Offline use and backup" }).last().click();
        return new OfflineDialog(page);
    }

    /** A course, a part or a lesson. */
    row(title: string): Locator {
        return this.dialog.getByRole("group", { name: title, exact: true });
    }

    /** Starts the download of a lesson, and returns the size that its button named. */
    async download(part: string, lesson: string): Promise<string> {
        const fold = this.row(part).getByRole("button", { name: part });
        if ((await fold.getAttribute("aria-expanded")) !== "true") await fold.click();
        const button = this.row(lesson).getByRole("button", { name: /^Download \d/ });
        const label = await button.innerText({ timeout: 120_000 });
        await button.click();
        return label.replace("Download ", "");
    }

    async says(text: string | RegExp, timeout = 60_000): Promise<void> {
        await this.dialog
            .getByText(text)
            .first()
            .waitFor({ timeout })
            .catch(async (cause: unknown) => {
                throw new Error(`The dialog does not say ${text}:\n${await this.dialog.innerText()}`, { cause });
            });
    }

    async close(): Promise<void> {
        await this.dialog.getByRole("button", { name: "Close" }).click();
        await this.dialog.waitFor({ state: "detached" });
    }
}
