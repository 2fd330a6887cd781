/** An instructor marks a project by keyboard. Its tests are faked, so it needs no guest. */
import { expect, onTestFinished, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { ensurePage } from "../../../src/hosting/server/page";
import { encodeText } from "../../../src/shared/bytes/bytes";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { ESSAY, PROJECT, rightFiles } from "../../class/project-course";
import { join } from "../../class/students";
import {
    cloneFor,
    DAY,
    mark,
    options,
    ownWork,
    push,
    runTests,
    ROSTER,
    confirmAll,
} from "../../unit/classroom/server/projects/project-class";
import { openClass, START } from "../../unit/classroom/server/test-class";
import { press, shows } from "./class-room";

test("what an instructor types is saved to its own submission, or they are asked", async () => {
    const room = await openClass({
        ...options,
        roster: { name: "roster.csv", content: encodeText(ROSTER) },
        server: { ...options.server, dist: await ensurePage() },
    });
    const { instructor } = room;
    const { roster } = (await room.snapshot()).settings;
    const [ada, , cem] = [
        await join(room, { entry: roster[0]!.entry }),
        await join(room, { entry: roster[1]!.entry }),
        await join(room, { entry: roster[2]!.entry }),
    ];
    await confirmAll(room);
    await instructor.call("board/assign", { lesson: PROJECT, due: START + DAY });
    const folder = await cloneFor(room, ada);
    await push(folder, { ...rightFiles, "REPORT.md": "# By Red\n\nIt is small.\n" });
    await push(await cloneFor(room, cem), { "REPORT.md": "# By Cem\n", FAILS: "hidden" });
    await runTests(instructor);
    room.clock.now = START + DAY + 1;
    const late = (await push(folder, { "REPORT.md": "# By Red, late\n" })).slice(0, 7);
    const rows = async () => (await instructor.call("board/marking", { lesson: PROJECT, step: "report" })).rows;
    const marks = async () =>
        (await rows()).map(row => [row.points, ...(row.mark?.comments.map(({ text }) => text) ?? [])]);

    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.context.newPage();
    page.setDefaultTimeout(60_000);
    const complaints: string[] = [];
    page.on("pageerror", error => complaints.push(String(error)));
    await page.goto(boardLink(room.url, room.secret));
    const keys = async (text: string): Promise<void> => {
        for (const part of text.split(/(\t)/))
            await (part === "\t" ? page.keyboard.press("Tab") : page.keyboard.type(part));
    };
    const opens = (report: string) => page.getByRole("heading", { name: report, exact: true }).waitFor();
    const question = page.getByRole("dialog", { name: "Save what you typed?" });
    const comment = page.getByRole("textbox", { name: "Comment C" });
    await press(page, "Marking");
    await opens("By Red");

    await step("N saves a comment with its deduction, and a typed 0", async () => {
        await keys("cNo sizes\t6n");
        await opens("By Cem");
        await keys("p0\tn");
        await opens("Your report: 0 of 20 points");
        expect(await marks()).toEqual([[14], [0]]);
    });

    await step("Enter saves a comment and points together", async () => {
        await keys("cToo short\t\t\t3\n");
        await opens("Your report: 3 of 20 points");
        expect(await marks()).toEqual([[14], [3, "Too short"]]);
    });

    await step("every other way out asks", async () => {
        await keys("cFor Cem\t");
        const submission = page.getByLabel("Submission", { exact: true });
        for (const leave of [
            () => keys("j"),
            () => page.keyboard.press("Escape"),
            () => press(page, "Close"),
            () => submission.selectOption({ index: 0 }),
            () => page.getByLabel("Item", { exact: true }).selectOption({ index: 0 }),
            () => page.getByRole("dialog").getByLabel("Lesson").selectOption(ESSAY),
        ]) {
            await leave();
            await shows(question, "Comment: For Cem");
            await page.keyboard.press("Escape");
            await question.waitFor({ state: "detached" });
        }
        expect([await submission.inputValue(), await comment.inputValue()]).toEqual(["1", "For Cem"]);
        const [asked] = await Promise.all([
            page.waitForEvent("dialog").then(async dialog => (await dialog.dismiss(), dialog.type())),
            page.evaluate(() => location.reload()),
        ]);
        expect(asked).toBe("beforeunload");
        await press(page, "Previous K");
        await question.waitFor();
        expect(await violations(page, "all")).toEqual([]);
        await keys("\n");
        await opens("By Red");
        expect(await comment.inputValue()).toBe("");
        expect(await marks()).toEqual([[14], [3, "Too short", "For Cem"]]);
    });

    await step("a colleague's mark stops the save, and the line comment keeps its text and the focus", async () => {
        await page.getByLabel("Show its lines").check();
        await press(page, "Comment on line 3");
        await keys("How small?");
        await mark(instructor, { points: 15 });
        await opens("Your report: 15 of 20 points");
        await keys("\n");
        await shows(page, "has just changed this mark");
        await page.getByLabel("Your comment on line 3").press("Enter");
        await shows(page, "REPORT.md, line 3: How small?");
        expect(await page.locator(":focus").getAttribute("aria-label")).toBe("Comment on line 3");
    });

    await step("an adjustment outlasts a change of tab, typed or saved", async () => {
        const ben = page.getByRole("region", { name: "Ben B" });
        const changeTabs = async (): Promise<string> => {
            for (const name of ["Files", "Members and commits"]) await page.getByRole("tab", { name }).click();
            return ben.getByLabel("Points to add or deduct").inputValue();
        };
        await changeTabs();
        await ben.getByLabel("Points to add or deduct").focus();
        await keys("-4\tFew commits");
        expect(await changeTabs()).toBe("-4");
        await press(ben, "Adjust");
        await shows(ben, "91 of 100");
        expect(await changeTabs()).toBe("-4");
    });

    await step("one team is released, and a withdrawal asks", async () => {
        await page.getByLabel("Each late day costs").fill("10");
        await press(page, "Release this one");
        await press(page, "Release this mark");
        await press(question, "Save");
        await shows(page, "Released to 2 students.");
        expect((await rows()).map(({ isReleased }) => isReleased)).toEqual([true, false]);
        expect((await ownWork(ada)).feedback!.points).toBe(95);
        await press(page, "Withdraw this one");
        await shows(page, "they may have read or downloaded them");
        await press(page, `Make it the submission: ${late}`);
        await shows(page, "This push is 1 day late, which costs 10 %.");
        expect(await violations(page, "all")).toEqual([]);
    });

    await step("a later push becomes the submission, and an extension reopens the work", async () => {
        await shows(page, "There are later pushes");
        await press(page, `Submit ${late}`);
        await opens("By Red, late");
        await shows(page, "The work has changed since");
        await page.keyboard.press("Escape");
        await page.getByRole("rowheader", { name: "Ada A" }).click();
        await page.getByRole("tab", { name: "Mark" }).click();
        await shows(page, `Instructor submitted commit ${late}.`);
        await shows(page, "It does not run as root");
        await press(page, "Extension");
        await page.getByLabel("Extend until").fill("2027-02-01T12:00");
        await press(page, "Save the extension");
        await shows(page, "would not count");
        await press(page, "Reopen the work and extend");
        await shows(page, "withdrew the release");
    });
    expect(complaints).toEqual([]);
});
