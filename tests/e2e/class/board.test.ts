/** The board with 200 simulated students, against the real server. */
// @module-tag slow
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { violations } from "../../browser/axe";
import { openBrowser, type Browser } from "../../browser/chromium";
import { progressIn, resume, type Joined } from "../../class/students";
import { ClassRoom, LESSON, press, shows } from "./class-room";
import { fillClass, MARKUP, NAME_PARTS, nameOf } from "./crowd";

const complaints: string[] = [];
let room: ClassRoom;
let students: Joined[];
let browser: Browser;
let page: Page;

beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser?.close());
beforeEach(async () => {
    page = await browser.context.newPage();
    page.on("pageerror", error => complaints.push(String(error)));
});
afterEach(async () => {
    await page.close();
    expect(complaints.splice(0)).toEqual([]);
});

/** A class for the tests of one `describe` block. */
function useClass(): void {
    beforeAll(async () => {
        room = new ClassRoom();
        await room.start();
        students = await fillClass(room.server, 200);
    });
    afterAll(() => room.remove());
}

async function openBoard(): Promise<void> {
    await page.goto(boardLink(room.address(), room.server.secret));
    await page.getByLabel("Lesson", { exact: true }).selectOption(LESSON);
    await rowOf(0).waitFor();
}

const rows = () => page.locator("tbody tr");
const rowOf = (index: number) => page.locator("tbody tr", { hasText: nameOf(index) });
const section = (name: string) => page.locator(`section[aria-label="${name}"]`);
const dialog = () => page.locator("dialog");
const show = (filter: string) => page.getByLabel("Show", { exact: true }).selectOption(filter);
const passAll = (index: number) => {
    const progress = progressIn(LESSON, { write: 1, predict: 2, copy: 3 });
    return students[index]!.client.call("save", { lesson: LESSON, progress: { progress, base: null } });
};

/** The name in the focused row, and the cell's column. */
const focus = () =>
    page.evaluate(() => {
        const cell = document.activeElement as HTMLTableCellElement;
        return [cell.closest("tr")?.querySelector("bdi")?.textContent, cell.cellIndex];
    });

describe("a class that stays as it is", () => {
    useClass();

    test("only the instructor's link opens it, and the secret leaves the address bar", async () => {
        await page.goto(boardLink(room.address(), students[0]!.token));
        await shows(page, "This link does not open the board");
        await page.goto(boardLink(room.address(), room.server.secret));
        await shows(page, "200 joined");
        expect(page.url()).toBe(`${room.address()}board.html`);
        const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
        expect(loaded.filter(name => /monaco|libraries|\/main-|\/vm\//.test(name))).toEqual([]);
    });

    test("it shows everybody's steps, the common failures and the predictions", async () => {
        await openBoard();
        await shows(page, "150 passed");
        expect(await rows().count()).toBe(200);
        expect(await rowOf(10).locator("td").nth(2).getAttribute("title")).toMatch(/^stuck; .*3 failed checks/);
        await expect
            .poll(() => section("Common failures").locator("li b").allInnerTexts())
            .toEqual(["10 students", "10 students"]);
        await expect
            .poll(() => section("Predictions").locator("ul").textContent())
            .toMatch(/^(?=.*Yes\s*50)(?=.*No\s*50)/);
        await shows(section("Raised hands"), "Raised hands (5)");
    });

    test("the grid is one tab stop, and its keys keep the focus clear of the sticky header", async () => {
        await openBoard();
        await page.getByLabel("Find a student").focus();
        for (const key of ["Tab", "ArrowDown", "ArrowDown", "ArrowRight"]) await page.keyboard.press(key);
        expect(await focus()).toEqual(["Amara Bergström", 1]);
        for (const key of ["Control+End", "PageUp", "PageUp", "PageUp", "Home"]) await page.keyboard.press(key);
        expect(await focus()).toEqual(["Priya Eze", 0]);
        const isSeen = (cell: Element) => {
            const { x, y, width, height } = cell.getBoundingClientRect();
            return cell.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        };
        expect(await page.locator(":focus").evaluate(isSeen)).toBe(true);
        expect(await page.locator("thead th").first().evaluate(isSeen)).toBe(true);
        expect(await page.locator('table [tabindex="0"]').count()).toBe(1);
    });

    test("it filters, and shows what students wrote as text", async () => {
        await openBoard();
        await show("stuck");
        await expect.poll(() => rows().count()).toBe(20);
        await page.getByLabel("Find a student").fill("kavya grunwald");
        await expect.poll(() => rows().count()).toBe(1);
        await rows().locator("th").press("Enter");
        await shows(dialog(), MARKUP);
        for (const tab of ["Transcript", "Files"]) {
            await dialog().getByRole("tab", { name: tab }).click();
            await shows(dialog().locator("pre"), MARKUP);
        }
        expect(await page.locator("img").count()).toBe(0);
        expect(await violations(page, "all")).toEqual([]);
    });

    test.each([
        [1440, "light"],
        [1024, "dark"],
        [390, "light"],
    ] as const)("it fits %i px and passes axe in the %s theme", async (width, colorScheme) => {
        await openBoard();
        await page.setViewportSize({ width, height: 800 });
        await page.emulateMedia({ colorScheme });
        await page.getByLabel("Find a student").fill("abara"); // rows of every kind, in a tenth of axe's time
        expect(await violations(page, "all")).toEqual([]);
        const right = () =>
            Math.max(
                ...[...document.querySelectorAll("header > *, main > *")].map(one => one.getBoundingClientRect().right),
            );
        expect(await page.evaluate(right)).toBeLessThanOrEqual(width);
    });

    test("projector mode has no name in any text or attribute, also after a reload", async () => {
        await openBoard();
        await page.getByLabel("Find a student").fill("abara"); // the projector must drop this, too
        const names = async () => {
            const html = await page.content();
            return NAME_PARTS.filter(part => new RegExp(`\\b${part}\\b`).test(html));
        };
        expect(await names()).toContain("Abara");
        await press(page.locator("header"), "Projector");
        await expect.poll(() => rows().count()).toBe(200);
        expect(await names()).toEqual([]);
        await page.reload();
        await shows(section("Raised hands"), /Student \d+/);
        await rows().first().locator("td").first().click();
        await press(page.locator("header"), "Join code");
        await shows(dialog(), room.server.joinCode);
        await dialog().locator('svg[aria-label^="QR code"]').waitFor();
        expect(await names()).toEqual([]);
        await page.keyboard.press("Escape");
        await press(page.locator("header"), "Projector");
    });
});

// Each of these tests changes another student.
describe("a class that changes", () => {
    useClass();

    test("the focus stays with its student when a new result moves the row", async () => {
        await openBoard();
        await page.getByLabel("Find a student").focus();
        for (const key of ["Tab", "Control+Home", "ArrowRight", "Enter", "ArrowDown"]) await page.keyboard.press(key);
        const [name] = await focus();
        const index = students.findIndex(({ view }) => view.name === name);
        expect(index % 20).toBe(0);
        await passAll(index);
        await expect.poll(() => rows().first().innerText()).not.toContain(name);
        await expect.poll(focus).toEqual([name, 1]);
    });

    test("the instructor resets a personal code, and deletes a student", async () => {
        await openBoard();
        await rowOf(130).locator("th").press("Enter");
        await dialog().getByRole("tab", { name: "Account" }).click();
        await press(dialog(), "Reset the personal code");
        await press(dialog(), "Reset it");
        const again = await resume(room.server, await dialog().getByLabel("New personal code").innerText());
        expect(again.view.name).toBe("Kavya Grünwald");
        await press(dialog(), "Delete this student");
        await press(dialog(), "Delete for good");
        await shows(page, "199 joined");
        await expect(again.client.call("overview", {})).rejects.toMatchObject({ code: "class.signed-out" });
    });

    test("it reconnects by itself", async () => {
        await openBoard();
        const count = await rows().count();
        await room.stop();
        await shows(page, "reconnects by itself");
        expect(await rows().count()).toBe(count);
        await room.start();
        await passAll(1);
        await shows(rowOf(1), "4/4");
        expect(await page.getByText("reconnects by itself").count()).toBe(0);
    });
});
