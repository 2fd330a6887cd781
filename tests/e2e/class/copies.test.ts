/** The board of the class that release 1.0.0 wrote, in which a student has restored a classmate's backup. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { ensurePage } from "../../../src/hosting/server/page";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { CHALLENGE, unpackCopiedClass } from "../../unit/classroom/server/marks/copied-class";
import { openClass, temporaryFolder } from "../../unit/classroom/server/test-class";
import { press, shows } from "./class-room";

test("the instructor finds the copy, decides on it, and reads the mark's history", async () => {
    const data = unpackCopiedClass(temporaryFolder());
    const room = await openClass({ data, server: { dist: await ensurePage() } });
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.context.newPage();
    const complaints: string[] = [];
    page.on("pageerror", error => complaints.push(String(error)));
    const [copies, dialog] = [page.getByRole("region", { name: "Possible copies" }), page.locator("dialog")];
    const row = (name: string) => page.locator("tbody tr", { hasText: name });

    await page.goto(boardLink(room.url, room.secret));
    await page.getByLabel("Lesson", { exact: true }).selectOption(CHALLENGE);
    await shows(copies, "comes from the browser of Priya van der Holt");
    await shows(row("Idris"), "held");
    await shows(row("Priya"), "3/10");
    expect(await violations(page, "all")).toEqual([]);

    await press(copies, "Idris Quenby-Roe");
    await shows(dialog, "This mark is held");
    await dialog.getByRole("tab", { name: "Mark" }).click();
    await shows(dialog, "Passed; verified; held as a possible copy");
    for (const [width, colorScheme] of [
        [390, "dark"],
        [1440, "light"],
    ] as const) {
        await page.setViewportSize({ width, height: 800 });
        await page.emulateMedia({ colorScheme });
        expect(await violations(page, "all")).toEqual([]);
    }
    await dialog.getByLabel("Note for the history").fill("<b>He said so.</b>");
    await press(dialog, "Refuse as a copy");
    await shows(dialog, /^Instructor refused ".+" as a copy/);
    await shows(dialog, "<b>He said so.</b>");
    await shows(dialog, "0 of 10 points");
    await press(dialog, "Withdraw the decision");
    await shows(dialog, "This mark is held");
    await press(dialog, "Accept as own work");
    await shows(dialog, "3 of 10 points");
    await page.keyboard.press("Escape");
    await shows(copies, "No cases need a decision.");

    await press(page.locator("header"), "Projector");
    await copies.waitFor({ state: "detached" });
    expect(complaints).toEqual([]);
});
