/** axe on the pages, menus and dialogs that need no machine; ../pages.test.ts has the course pages. */
// @module-tag slow
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { openBrowser, type Browser } from "../../browser/chromium";
import { KeyboardUser } from "../../browser/keyboard-user";
import { ClassRoom, LESSON, press, shows } from "../class/class-room";
import { fillClass, nameOf } from "../class/crowd";
import { servePage } from "../page-server";
import { StudioPage } from "../studio/studio-page";
import { audit, auditZoomed, zoomAndForceColors } from "./audit";

const site = servePage("none", { files: new Map() });
let browser: Browser;
let page: Page;
let room: ClassRoom;

beforeEach(async () => {
    room = new ClassRoom();
    browser = await openBrowser();
    page = browser.context.pages()[0]!;
});
afterEach(async () => {
    await browser.close();
    await room.remove();
});

/** Audits the open dialog or menu, with each of its tabs. */
async function auditPopup(name: string): Promise<void> {
    await popup().waitFor();
    const tabs = await popup().getByRole("tab").all();
    for (const tab of tabs.length > 0 ? tabs : [undefined]) {
        await tab?.click();
        await popup()
            .getByText(/^(Loading|Working out|Contacting).*…/)
            .waitFor({ state: "detached" });
        await audit(page, `${name} ${(await tab?.innerText()) ?? ""}`);
    }
}

const popup = () => page.locator(".dialog, .menu");

async function close(): Promise<void> {
    await page.keyboard.press("Escape");
    await popup().waitFor({ state: "detached" });
}

/** Audits what a button opens, or an item of the button's menu. */
async function opens(button: string | RegExp, item?: string | RegExp): Promise<void> {
    await press(page, button);
    if (item) {
        await page.getByRole("menuitem", { name: item }).click();
        await page.getByRole("menu").waitFor({ state: "detached" });
    }
    await auditPopup(String(item ?? button));
    await close();
}

async function openBoard(): Promise<void> {
    await room.start();
    await fillClass(room.server, 12);
    await page.goto(boardLink(room.address(), room.server.secret));
    await shows(page, "12 joined");
}

async function openFlask(): Promise<void> {
    await page.goto(`${site().url}#/images/flask`);
    await page.locator(".failure").waitFor(); // there is no image, and this moves the panes
    await page.locator(".notices").waitFor({ state: "attached" });
}

describe.each([
    [1440, "light"],
    [320, "dark"],
] as const)("at %i pixels in the %s theme", (width, colorScheme) => {
    beforeEach(async () => {
        await page.setViewportSize({ width, height: 844 });
        await page.emulateMedia({ colorScheme });
    });

    test("a lesson", async () => {
        await openFlask();
        for (const button of ["Hint", "Next hint", "Next hint", "Solution"]) await press(page, button);
        await audit(page, "hints");
        for (const button of [/^Lessons:/, "Reset", "Help"]) await opens(button);
        await opens(/all steps$/, "Hand in");
        await opens("Reset", /^Reset progress/);
        await opens("Reset", /^Restart the machine/);
        await opens("Reset", "Start the lesson over");
        await opens("Reset", "Restore a checkpoint");

        await page.keyboard.press("Alt+2");
        await page.locator(".monaco-editor .view-lines").click();
        await page.keyboard.insertText("# mine ");
        await audit(page, "editor");
        await opens("Add or download a project");
        await page.keyboard.press("Alt+1");
        await press(page, "Save as app.py");
        await popup().locator(".line-insert").first().waitFor({ state: "attached" });
        await auditPopup("difference");
        await press(page, "Keep mine");

        await page.keyboard.press("Alt+3");
        for (const button of ["New terminal", "Find in the terminal"]) await press(page, button);
        await audit(page, "terminals");
        await page.keyboard.press("Alt+5");
        await page.getByRole("switch", { name: "Internet" }).click();
        await auditPopup("internet");
    });

    test("the pages instead of a lesson", async () => {
        await openFlask();
        page = await browser.context.newPage();
        await page.setViewportSize({ width, height: 844 });
        await page.emulateMedia({ colorScheme });
        await page.goto(`${site().url}#/images/flask`);
        await shows(page, /another tab/);
        await audit(page, "open elsewhere");
        await page.goto(`${site().url}laptop.html`);
        await audit(page, "Node.js");
        await page.addInitScript("delete globalThis.WebAssembly");
        await page.goto(`${site().url}#/images/flask`);
        await page.getByRole("heading", { name: "Run it twice" }).waitFor();
        await audit(page, "unsupported browser");
    });

    test("the device check", async () => {
        await page.goto(`${site().url}#/check`);
        await press(page, "Start the check");
        await shows(page, "Report for your instructor");
        for (const summary of await page.locator("summary").all()) await summary.click();
        await audit(page, "device check");
    });

    test("a student's class", async () => {
        await room.start();
        await page.goto(`${room.address()}#/`);
        await press(page, "Join or sign in");
        await page.getByLabel("Join code").waitFor();
        await auditPopup("join");
        await popup().getByRole("tab").first().click();
        await page.getByLabel("Join code").fill(room.server.joinCode);
        await page.getByLabel("Your name").fill("Ada");
        expect(await page.getByLabel("Your name").getAttribute("autocomplete")).toBe("name");
        await press(page, "Join");
        await shows(page, "Write down your personal code");
        await auditPopup("personal code");
        await press(page, "I have written it down");
        for (const button of ["Raise hand", "Class: Ada"]) await opens(button);
        await audit(page, "member's start page");
        await page.goto(`${room.address()}#/${LESSON}`);
        await page.locator(".failure").waitFor();
        await page.getByRole("button", { name: "Reset" }).waitFor();
        await audit(page, "member's lesson");
    });

    test("the board", async () => {
        await openBoard();
        await page.getByLabel("Lesson", { exact: true }).selectOption(LESSON);
        await audit(page, "board");
        for (const button of ["Join code", "Courses", "Assignments", "Export", "People", "LMS"]) await opens(button);
        await page.locator("tbody th", { hasText: nameOf(10) }).click();
        await press(page, "Override: Write a note");
        await auditPopup("student");
        await close();
        for (const button of ["Exams", "New exam"]) await press(page, button);
        await auditPopup("new exam");
    });

    test("the studio", async () => {
        const studio = new StudioPage(page, site().url);
        await page.goto(`${site().url}#/studio`);
        await press(page, "New course");
        for (const label of ["Course title", "Lesson title", "What students learn"])
            await page.getByLabel(label).fill("Mine");
        await auditPopup("new course");
        await press(page, "Create");
        await page.locator(".monaco-editor .view-line").first().waitFor();
        await opens("New lesson");
        for (const mode of ["Edit", "Prove", "Publish"]) {
            await studio.enter(mode);
            await audit(page, mode);
        }
        await page.getByRole("link", { name: "Studio", exact: true }).click();
        for (const button of ["Copy a lesson", "Remove Mine", "Offline use and backup"]) await opens(button);
        await audit(page, "drafts");
    });
});

test("the panes are resized without dragging", async () => {
    await openFlask();
    await press(page, "Help");
    for (const [name, pane, side] of [
        ["Lesson", "lesson", "width"],
        ["Terminal", "terminal", "height"],
        ["Side panel", "preview", "width"],
    ] as const) {
        const size = async () => (await page.locator(`#pane-${pane}`).boundingBox())![side];
        const before = await size();
        await press(page, `${name}: larger`);
        await expect.poll(size).toBeGreaterThan(before);
    }
});

test("an instructor overrides a step and exports by keyboard, zoomed and in forced colours", async () => {
    await zoomAndForceColors(page);
    await openBoard();
    const user = new KeyboardUser(page);
    await user.reach(page.getByLabel("Find a student"));
    await page.keyboard.type(nameOf(10));
    await page.keyboard.press("Tab");
    await user.reach(page.locator("tbody th"), "ArrowDown");
    await auditZoomed(page, "board");
    await page.keyboard.press("Enter");
    await user.press("Override: Write a note");
    await user.fill("Note for the student", "Shown in the lab");
    await user.press("Save the override");
    await shows(popup(), /Note of .*Shown in the lab/);
    await auditZoomed(page, "override");
    await close();
    await user.press("Export");
    await Promise.all([page.waitForEvent("download"), user.press("Hand-ins (zip)")]);
});
