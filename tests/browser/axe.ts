import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { AxeResults } from "axe-core";
import type { Page } from "playwright-core";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Violations of the page as it is, as axe names them. */
export async function violations(page: Page): Promise<string[]> {
    await page.evaluate(axe);
    const found = await page.evaluate(async () => {
        const { violations } = await (window as unknown as { axe: { run(): Promise<AxeResults> } }).axe.run();
        return violations.map(({ id, impact, nodes }) => ({ id, impact, where: nodes.map(node => node.html) }));
    });
    return found
        .filter(({ impact }) => impact === "serious" || impact === "critical")
        .map(({ id, where }) => `${id}: ${where.join(" ")}`);
}
