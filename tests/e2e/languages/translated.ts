/** What the page shows for an English text. Tests ask for it, so that a corrected or missing translation breaks none. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { CATALOGS, translatedItems } from "../../../src/hosting/server/catalog-build";
import { root } from "../../../src/shared/node/project";

const lookUp = (path: string, english: string): string =>
    translatedItems(readFileSync(path, "utf8")).find(({ msgid }) => msgid === english)?.msgstr[0] ?? english;

/** The longest piece of a message between its placeholders and code. */
export const message = (language: string, english: string): string =>
    lookUp(join(CATALOGS, `${language}.po`), english)
        .split(/\{\w+\}|`/)
        .reduce((longest, piece) => (piece.length > longest.length ? piece : longest))
        .trim();

export const inFlask = (language: string, source: string): string =>
    lookUp(join(root, "lessons/02-images/02-flask/translations", `${language}.po`), source);

export const preferLanguages = (page: Page, ...tags: string[]): Promise<unknown> =>
    page.context().addInitScript(`Object.defineProperty(navigator, "languages", { value: ${JSON.stringify(tags)} })`);

/** `name`: of the new language, in that language. */
export async function switchLanguage(page: Page, from: string, name: string): Promise<void> {
    await page
        .getByRole("button", { name: message(from, "Language"), exact: true })
        .last()
        .click();
    await page.getByRole("radio", { name }).click();
    await page.locator(`html:not([lang="${from}"])`).waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
}
