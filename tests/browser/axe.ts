import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { AxeResults, RunOptions } from "axe-core";
import type { Page } from "playwright-core";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Rules for WCAG 2.2 A and AA that axe runs only on request. Its deprecated rules stay off. */
const OPT_IN = ["target-size", "css-orientation-lock", "p-as-heading", "table-fake-caption", "td-has-header"];
const WCAG = /^wcag2[12]?aa?$/;

/** Every violation of WCAG 2.2 A or AA in the page as it is, and the serious or all ones of axe's best practices. */
export async function violations(page: Page, practices: "serious" | "all" = "serious"): Promise<string[]> {
    if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe);
    const found = await page.evaluate(
        async rules => {
            const { axe } = window as unknown as { axe: { run(options: RunOptions): Promise<AxeResults> } };
            return (await axe.run({ rules, resultTypes: ["violations"] })).violations;
        },
        Object.fromEntries(OPT_IN.map(id => [id, { enabled: true }])),
    );
    return found
        .filter(
            ({ impact, tags }) =>
                practices === "all" ||
                impact === "serious" ||
                impact === "critical" ||
                tags.some(tag => WCAG.test(tag)),
        )
        .flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html} ${node.failureSummary}`));
}
