/** Help, choices, predictions and challenges in the page. None of it needs a VM, and there is none. */
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { openBrowser, type Browser } from "../browser/chromium";
import { gradedCourse, PORTS } from "./graded-course";
import { servePage } from "./page-server";

const server = servePage("graded", gradedCourse);
let browser: Browser;
let page: Page;
beforeAll(async () => {
    browser = await openBrowser({ viewport: { width: 1440, height: 900 } });
    page = browser.context.pages()[0]!;
});
afterAll(() => browser?.close());
afterEach(async () => {
    await page.goto("about:blank");
    const session = await browser.context.newCDPSession(page);
    await session.send("Storage.clearDataForOrigin", { origin: new URL(server().url).origin, storageTypes: "all" });
});

const visit = (path: string) => page.goto(`${server().url}#/@graded/${path}`);
const press = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const radio = (name: string) => page.getByRole("radio", { name, exact: true });
const shows = (text: string) => page.getByText(text).first().waitFor();

async function orderAfterReload(seed: string): Promise<string[]> {
    await page.evaluate(value => localStorage.setItem("drydock.student", value), seed);
    await page.reload();
    await radio("80").waitFor();
    return page.locator("#step-port label").allInnerTexts();
}

test("each student has an order of choices, also on paper", async () => {
    await visit("basics/ports");
    await radio("80").waitFor();
    const other = await orderAfterReload("1".repeat(16));
    const order = await orderAfterReload("2".repeat(16));
    expect(order).not.toEqual(other);
    expect([order.toSorted(), order.at(-1)]).toEqual([PORTS.toSorted(), "None of these"]);
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    expect(await page.locator(".printed ul").first().locator("li").allTextContents()).toEqual(order);
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
});

test("help and wrong guesses stay on the record through a reset and a reload", async () => {
    await visit("basics/ports");
    await orderAfterReload("2".repeat(16)); // the same choices under the arrow keys in every run
    await press("Hint (costs 0.2 points)");
    await radio("443").click();
    await radio("8080").click();
    for (let presses = 1; presses < PORTS.length; presses++) await page.keyboard.press("ArrowDown");
    for (let presses = 1; presses < PORTS.length; presses++) await page.keyboard.press("ArrowUp");
    await press("Reset");
    await page.getByRole("menuitem", { name: /^Reset progress/ }).click();
    await press("Cancel");
    await page.getByRole("alertdialog").waitFor({ state: "detached" });
    expect(await page.getByRole("radio", { checked: true }).count()).toBe(1);
    await press("Reset");
    await page.getByRole("menuitem", { name: /^Reset progress/ }).click();
    await press("Reset progress");
    await shows("Your progress in this lesson is reset.");
    await page.reload();
    await shows("1.6 of 2 points");
    await shows("1 hint, 2 wrong guesses");
    expect(await page.getByRole("radio", { checked: true }).count()).toBe(0);
});

test("a link and a step open the Inspector", async () => {
    const selected = (name: string) =>
        page.getByRole("region", { name: "Inspector" }).getByRole("tab", { name, selected: true }).waitFor();
    await visit("basics/ports");
    await page.getByRole("link", { name: "the image's layers" }).click();
    await selected("Layers");
    await press(/Stop the server/);
    await selected("Calls");
});

test("a wrong prediction is explained on Check, and is free", async () => {
    await visit("basics/ports");
    await press(/Stop the server/);
    await radio("Yes").click();
    await press("Check");
    await shows('You predicted "Yes". Only running containers are listed.');
    expect(await page.locator("#step-stop .points").innerText()).toBe("1 point");
});

test("a challenge is marked, and its hints lead to no solution", async () => {
    await visit("course");
    await page.getByRole("heading", { name: "Repair the shop Challenge" }).getByRole("link").click();
    await shows("0 of 1 goal met.");
    for (const name of [/^Hint/, /^Next hint/, /^Next hint/]) await press(name);
    await shows("Hint 3 of 3");
    expect(await page.getByRole("button", { name: /^Solution/ }).count()).toBe(0);
});
