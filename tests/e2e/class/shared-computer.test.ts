/** Signing in and out in one browser profile, without a VM. */
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { violations } from "../../browser/axe";
import { openBrowser, type Browser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { clientOf, watchBoard, type Watched } from "../../class/students";
import { ClassRoom, LESSON, press, shows } from "./class-room";

const room = new ClassRoom();
let browser: Browser;
let page: Page;
let otherTab: Page;
let watched: Watched;

beforeAll(async () => {
    await room.start();
    watched = await watchBoard(room.server);
    browser = await openBrowser();
    page = browser.context.pages()[0]!;
});
afterAll(async () => {
    watched?.stop();
    await browser?.close();
    await room.remove();
});

const dialog = () => page.locator("dialog");
const openLesson = () => page.goto(`${room.address()}#/${LESSON}`);
const idOf = (name: string) => watched.board.students.find(student => student.name === name)!.id;
const hintsOf = (name: string) =>
    watched.board.results.find(one => one.student === idOf(name))?.steps.write?.help.hints;

async function join(name: string, work: RegExp): Promise<void> {
    await press(page, "Join class");
    await dialog().getByLabel("Join code").fill(room.server.joinCode);
    await dialog().getByLabel("Your name").fill(name);
    await dialog().getByLabel(work).check();
    await press(page, "Join");
    await press(page, "I have written it down");
}

async function signOut(name: string): Promise<void> {
    await press(page, `Class: ${name}`);
    await press(page, "Sign out");
    await shows(page, "This site runs a class");
}

test("two students share a computer", async () => {
    await step("a lesson works without joining, and the class server hears nothing", async () => {
        const asked: string[] = [];
        page.on("request", request => asked.push(new URL(request.url()).pathname));
        await openLesson();
        await press(page, /^Hint/);
        await shows(page, "Hint 1 of 3");
        expect(asked.filter(path => path.startsWith("/class/"))).toEqual([]);
    });

    await step("a student who says that this work is not theirs starts afresh", async () => {
        await join("Ben", /^No/);
        await shows(page, /^Saved to class$/);
        await page.getByRole("button", { name: /^Hint/ }).waitFor();
        await expect.poll(() => watched.board.results.length).toBe(1);
        expect(hintsOf("Ben") ?? 0).toBe(0);
        await signOut("Ben");
    });

    await step("its author takes it into the class, in every tab", async () => {
        otherTab = await browser.context.newPage();
        await otherTab.goto(`${room.address()}#/`);
        await shows(otherTab, "This site runs a class");
        await page.bringToFront();
        await openLesson();
        await shows(page, "Hint 1 of 3");
        await join("Ada", /^Yes/);
        await expect.poll(() => hintsOf("Ada")).toBe(1);
        await shows(otherTab, "Signed in as Ada");
    });

    await step("the backup dialog does not tell her that her work is only in this browser", async () => {
        await press(otherTab, "Offline use and backup");
        await shows(otherTab, "Your work is saved in this browser and on the class server.");
        await press(otherTab.getByRole("dialog"), "Close");
        await page.bringToFront();
    });

    await step("after a reset of her code, what she does meanwhile is sent with the new one", async () => {
        const instructor = clientOf(room.server, room.server.secret);
        const { personalCode } = await instructor.call("board/reset-code", { student: idOf("Ada") });
        await press(page, /^Next hint/);
        await press(page, "Not connected to class");
        expect(await violations(page, "all")).toEqual([]);
        await dialog().getByRole("textbox", { name: "Personal code" }).fill(personalCode);
        await press(page, "Sign in");
        await expect.poll(() => hintsOf("Ada")).toBe(2);
        await press(dialog(), "Close");
    });

    await step("signing out hides her work in every tab, and leaves no token", async () => {
        await shows(page, /^Saved to class$/);
        await signOut("Ada");
        await shows(otherTab, "This site runs a class");
        await openLesson();
        await page.getByRole("button", { name: /^Hint/ }).waitFor();
        await expect
            .poll(() => page.evaluate(() => localStorage.getItem("drydock.class")))
            .not.toMatch(/"token":"|Ada/);
    });
});
