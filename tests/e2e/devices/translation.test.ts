/** The page while the browser translates it. No VM starts. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../../browser/chromium";
import { gradedCourse } from "../graded-course";
import { servePage } from "../page-server";
import { translator, type Manner } from "./translator";

const server = servePage("graded", gradedCourse);

test.each<Manner>(["font", "text", "in place"])("a translated lesson stays up to date (%s)", async manner => {
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = browser.context.pages()[0]!;
    const errors: Error[] = [];
    page.on("pageerror", error => errors.push(error));
    const shows = (text: RegExp) => page.getByText(text).first().waitFor();
    const stepText = () => page.locator("#step-port").textContent();
    await page.goto(`${server().url}#/@graded/basics/ports`);
    await page.evaluate(translator(manner));

    await page.getByRole("button", { name: /HINT \(COSTS/ }).click();
    await shows(/1\.8 OF 2 POINTS/);
    await page.getByRole("radio", { name: /NONE OF THESE/ }).click();
    await shows(/1 HINT, 1 WRONG GUESS/);
    await page.getByRole("radio", { name: "80", exact: true }).click();
    await page.getByRole("radio", { name: "443" }).click();
    await shows(/1 HINT, 2 WRONG GUESSES/);
    await shows(/1\.6 OF 2 POINTS/);
    const translated = await stepText();
    await page.evaluate("showOriginal()");
    const original = await stepText();
    expect(original!.toUpperCase()).toBe(translated!.toUpperCase());

    await page.reload();
    await expect.poll(stepText).toBe(original);
    expect(errors).toEqual([]);
});
