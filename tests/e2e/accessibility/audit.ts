/** With DRYDOCK_SCREENSHOTS=FOLDER, each audited state is also saved as a picture. */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { violations } from "../../browser/axe";
import { clippedBySpacing, faintLines, smallTargets } from "./measures";

/** A fault fails the test at its end, so that one run lists them all. */
export async function audit(page: Page, state: string): Promise<void> {
    const name = `${page.viewportSize()!.width} ${state}`;
    // messages come and go by the clock, and cover other controls
    await page
        .locator('.notice [aria-label="Dismiss"]')
        .evaluateAll((all: HTMLElement[]) => all.forEach(one => one.click()));
    const faults = await violations(page);
    for (const measure of [cutOff, smallTargets, faintLines, clippedBySpacing])
        faults.push(...(await page.evaluate(measure)));
    expect.soft(faults, name).toEqual([]);
    const folder = process.env.DRYDOCK_SCREENSHOTS;
    if (folder) await page.screenshot({ path: join(folder, `${name.replace(/\W+/g, "-")}.png`) });
}

/** Controls and text beyond the window's sides. Only tables, rows of tabs and code may scroll sideways. */
export function cutOff(): string[] {
    return [...document.querySelectorAll("a, button, input, select, h1, h2, p")]
        .filter(element => {
            const { left, right, width } = element.getBoundingClientRect();
            if (width <= 1 || (left >= -1 && right <= innerWidth + 1)) return false;
            if (element.closest("table, [role=tablist], .monaco-editor")) return false;
            return element.checkVisibility({ visibilityProperty: true });
        })
        .map(element => `cut off: ${element.outerHTML.slice(0, 200)}`);
}

/** A window of 1280 x 800 pixels at 200 % zoom, in forced colours and with reduced motion. */
export async function zoomAndForceColors(page: Page): Promise<void> {
    await page.setViewportSize({ width: 640, height: 400 });
    await page.emulateMedia({ forcedColors: "active", colorScheme: "dark", reducedMotion: "reduce" });
}

/** In forced colours, axe compares the page's text colour with the system's background. So they are off meanwhile. */
export async function auditZoomed(page: Page, state: string): Promise<void> {
    await page.emulateMedia({ forcedColors: "none", colorScheme: "light" });
    await audit(page, state);
    await zoomAndForceColors(page);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
}
