import type { Page } from "playwright-core";
import { SLOW } from "./lesson-page";

export async function saveCheckpoint(page: Page, name: string): Promise<void> {
    await page.getByRole("button", { name: "Reset" }).click();
    await page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
    await page.getByRole("textbox", { name: "Name", exact: true }).fill(name);
    await page.getByRole("button", { name: "Save checkpoint" }).click();
    await page.getByText(name).first().waitFor({ timeout: SLOW });
    await page.keyboard.press("Escape");
}
