/** A student's page and the board side by side. Only the first test needs a VM. */
// @module-tag slow
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { boardLink, joinLink } from "../../../src/classroom/api/codes";
import { LIMITS } from "../../../src/classroom/api/limits";
import { currentImage } from "../../../src/image/store/current-image";
import { LessonPage } from "../../browser/lesson-page";
import { WHOLE_LESSON } from "../../browser/step";
import { clientOf, failedCheck, join, watchBoard } from "../../class/students";
import { draft, raise } from "../../unit/classroom/server/help/staffed-class";
import { newBrowser, PATIENCE } from "../sandboxes/sandbox-server";
import { ClassRoom, LESSON, press, shows } from "./class-room";
import { joinAs } from "./help-scenario";

async function openRoom(image?: string) {
    const room = new ClassRoom(image ? { image } : {});
    await room.start();
    onTestFinished(() => room.remove());
    const { context } = await newBrowser();
    const openBoard = async (): Promise<Page> => {
        const board = await context.newPage();
        await board.goto(boardLink(room.address(), room.server.secret));
        return board;
    };
    return { room, page: context.pages()[0]!, openBoard, instructor: clientOf(room.server, room.server.secret) };
}

test(
    "place and hand stay with the open step, and staff type only where the student sees it",
    { timeout: WHOLE_LESSON },
    async () => {
        const { room, page, openBoard, instructor } = await openRoom((await currentImage()).folder);
        const watched = await watchBoard(room.server);
        onTestFinished(() => watched.stop());
        const seen = () => watched.board.students[0];
        await joinAs(page, room.address(), room.server.joinCode, "Ada");
        await page.goto(`${room.address()}#/${LESSON}`);
        const ada = new LessonPage(page, room.address());
        await ada.student.ready();
        await ada.succeeds("echo hello > note.txt");
        await ada.passes("Write a note");
        await press(page, "Raise hand");
        await page.getByLabel("What do you need help with?").fill("What comes next?");
        await press(page, "Raise my hand");
        await expect
            .poll(seen, PATIENCE)
            .toMatchObject({ hand: { step: "write" }, presence: { place: { step: "write" } } });
        await press(page, "Next step");
        await expect.poll(() => seen()?.presence.place?.step, PATIENCE).toBe("predict");
        await press(page, /^Hand raised/);
        await shows(page.locator("dialog"), "What comes next?");
        await press(page, "Close");

        const board = await openBoard();
        const dialog = board.locator("dialog");
        await press(board, "Reply to Ada");
        await dialog.getByLabel("Your reply").fill("Half a reply");
        await press(dialog, "Ask to watch");
        await press(page, "Allow watching");
        const terminal = dialog.getByRole("group", { name: "Terminal of Ada" }).locator("textarea");
        await terminal.press("Escape");
        await press(dialog, "Ask to type");
        await press(page, "Allow typing");
        await shows(dialog, "You can type in the terminal");
        await page.evaluate(() => (location.hash = "#/"));
        await expect.poll(() => seen()?.presence.place, PATIENCE).toBeNull();
        await terminal.press("x");
        await shows(dialog, "because the student cannot see the terminal");
        await dialog.getByLabel("Your reply").press("Escape");
        await press(board, "Reply to Ada");
        expect(await dialog.getByLabel("Your reply").inputValue()).toBe("Half a reply");

        await instructor.call("board/delete-student", { student: seen()!.id });
        await page.getByRole("button", { name: "Raise hand" }).last().waitFor();
    },
);

test("a second student with a name must say so, and the board tells the two apart", async () => {
    const { room, page, openBoard } = await openRoom();
    await raise(await join(room.server, "Ada"), "Help");
    await page.goto(`${joinLink(room.address(), room.server.joinCode)}#/`);
    await page.getByLabel("Your name").fill("Ada");
    await press(page.locator("dialog"), "Join");
    await shows(page, "If that was you, enter your personal code");
    await page.getByLabel("I am a different student with the same name").check();
    await press(page.locator("dialog"), "Join");
    await press(page, "I have written it down");

    const board = await openBoard();
    await shows(board.getByRole("region", { name: "Raised hands" }), "Ada (#1)");
    await board.locator("tbody th", { hasText: "(#2)" }).click();
    await board.getByRole("heading", { name: "Ada (#2)" }).waitFor();
    await board.getByRole("tab", { name: "Account" }).click();
    expect(await board.getByLabel("Name", { exact: true }).inputValue()).toBe("Ada");
});

test("Assignments carries no due date to another lesson, and asks before it removes one", async () => {
    const { room, openBoard, instructor } = await openRoom();
    const due = Date.UTC(2031, 0, 1);
    await instructor.call("board/assign", { lesson: LESSON, due });
    const assignments = () => room.server.classes.main.settings().assignments;
    const board = await openBoard();
    const dialog = board.locator("dialog");
    await board.getByLabel("Lesson", { exact: true }).selectOption(LESSON);
    await press(board, "Assignments");
    await dialog.getByLabel("Lesson", { exact: true }).selectOption("images/flask");
    await press(dialog, "Assign");
    await expect.poll(assignments, PATIENCE).toEqual([
        { lesson: LESSON, due },
        { lesson: "images/flask", due: null },
    ]);
    await press(dialog, "Remove: Taking notes");
    await shows(dialog, "Students' work stays.");
    expect(assignments()).toHaveLength(2);
    await press(dialog, "Remove the assignment");
    await expect.poll(assignments, PATIENCE).toEqual([{ lesson: "images/flask", due: null }]);
});

test("the help dialog says why it cannot do something, and only for as long as that holds", async () => {
    const { room, openBoard, instructor } = await openRoom();
    const ada = await join(room.server, "Ada");
    await raise(ada, "Help");
    const tam = await instructor.call("board/add-staff", { name: "Tam", role: "assistant", sections: [] });
    await clientOf(room.server, tam.secret).call("board/claim-hand", { student: 1, action: "claim" });
    const board = await openBoard();
    const dialog = board.locator("dialog");
    await press(board, "Reply to Ada");
    expect(await dialog.getByRole("button", { name: "Ask to watch" }).isDisabled()).toBe(true);
    await ada.client.call("presence", { place: null, visible: true });
    await press(dialog, "Ask to watch");
    await dialog.getByLabel("Your reply").fill("x".repeat(LIMITS.requestBytes));
    await press(dialog, "Send");
    await shows(dialog, "Shorten it");
    await dialog.getByLabel("Your reply").fill("Hello");
    await press(dialog, "Send");
    await expect.poll(() => dialog.getByText("press Take over").count(), PATIENCE).toBe(2);
    await press(dialog, "Take over the hand of Ada");
    await shows(dialog, "You are answering.");
    expect(await dialog.getByText("Take over").count()).toBe(0);
    expect(await dialog.getByLabel("Your reply").inputValue()).toBe("Hello");
});

test("the board shows questions in words and the last failure at 1280 px, and a projector no announcement", async () => {
    const { room, openBoard, instructor } = await openRoom();
    const ada = await join(room.server, "Ada");
    await ada.client.call("save", {
        lesson: LESSON,
        transcript: [{ kind: "answer", at: 1, question: "listed", text: "No" }, failedCheck("copy", 2)],
    });
    await instructor.call("board/announce", { section: null, ...draft("Ada, see me later") });
    const board = await openBoard();
    const dialog = board.locator("dialog");
    for (const { id } of room.server.classes.main.catalog.lessons.slice(0, 9))
        await instructor.call("board/assign", { lesson: id, due: null });
    await board.setViewportSize({ width: 1280, height: 720 });
    await expect.poll(() => board.locator("thead th").count(), PATIENCE).toBeGreaterThan(12);
    const isSeen = (cell: Element): boolean => {
        const { right, y, height } = cell.getBoundingClientRect();
        return cell.contains(document.elementFromPoint(right - 4, y + height / 2));
    };
    expect(await board.locator("td.failure").evaluate(isSeen)).toBe(true);

    await board.getByLabel("Lesson", { exact: true }).selectOption(LESSON);
    await board.locator("tbody th").click();
    await board.getByRole("tab", { name: "Transcript" }).click();
    await shows(dialog, "Answer to “Will ls list the note?”: No");
    await press(dialog, "Close");

    await press(board, "Announcements");
    await shows(dialog, "see me later");
    await press(dialog, "Close");
    await press(board, "Projector");
    await press(board, "Announcements");
    await shows(dialog, "hidden in projector mode");
    expect(await board.content()).not.toContain("Ada");
});
