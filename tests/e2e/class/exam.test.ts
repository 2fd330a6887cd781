/** An exam from the board's form to verified marks. The test moves the server's clock, which the browser's never matches. */
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { ensurePage } from "../../../src/hosting/server/page";
import { currentImage } from "../../../src/image/store/current-image";
import { nativeAddress } from "../../../src/machine/remote/address";
import { root } from "../../../src/shared/node/project";
import { violations } from "../../browser/axe";
import { LessonPage } from "../../browser/lesson-page";
import { step, WHOLE_LESSON } from "../../browser/step";
import { FIRST, midterm, midtermFiles, MINUTE, SECRET } from "../../class/exam-course";
import { TestGateway } from "../../gateway/test-gateway";
import { nativeIfPossible } from "../../machine/machine";
import { courseFolder } from "../../unit/classroom/server/exams/exam-class";
import { openClass, temporaryFolder } from "../../unit/classroom/server/test-class";
import { newBrowser, PATIENCE } from "../sandboxes/sandbox-server";
import { download, press, shows } from "./class-room";

test("a student takes an exam through a reload and an outage, and is cut off", { timeout: WHOLE_LESSON }, async () => {
    const hosted = nativeIfPossible ? new TestGateway() : undefined;
    onTestFinished(() => hosted?.close());
    const server = { dist: await ensurePage(), image: (await currentImage()).folder, upgrade: hosted?.upgrade };
    const clock = { now: new Date("2020-01-13T09:00").getTime() };
    let room = await openClass({ exams: [midterm], server }, clock);
    const { context } = await newBrowser();
    const [page, board] = [context.pages()[0]!, await context.newPage()];
    const ada = new LessonPage(page, hosted ? nativeAddress(room.url, hosted.guests.secret) : room.url);
    const follow = (name: string | RegExp): Promise<void> => page.getByRole("link", { name }).last().click();
    const held = async (): Promise<string[]> =>
        (await room.snapshot()).results.flatMap(({ steps }) =>
            Object.keys(steps).filter(id => steps[id]!.unverified === "held"),
        );
    async function giveExtra(minutes: number): Promise<void> {
        await board.getByLabel("Extra time for").selectOption({ label: "Ada" });
        await board.getByLabel("Extra minutes").fill(String(minutes));
        await press(board, "Set");
        await shows(board, `+${minutes} min`);
    }

    await step("the instructor schedules it", async () => {
        await room.instructor.call("board/assign", { lesson: "containers/lifecycle", due: clock.now + 600 * MINUTE });
        await board.goto(boardLink(room.url, room.secret));
        await press(board, "Exams");
        await press(board, "New exam");
        await board.getByLabel("Title").fill("Midterm <b>");
        for (const name of ["first", "second"]) await board.getByLabel(`The ${name} ${SECRET}`).check();
        await board.getByLabel("Opens").fill("2020-01-13T09:00");
        await board.getByLabel("Closes").fill("2020-01-13T11:00");
        expect(await violations(board, "all")).toEqual([]);
        await press(board, "Save the exam");
        await shows(board, "2 challenges in 60 minutes");
    });

    await step("after joining, Ada sees what is due; no VM starts, even at a challenge's address", async () => {
        const asked: string[] = [];
        context.on("request", request => asked.push(new URL(request.url()).pathname));
        await page.goto(room.url);
        await press(page, "Join or sign in");
        await page.getByLabel("Join code").fill(room.joinCode);
        await page.getByLabel("Your name").fill("Ada");
        await press(page, "Join");
        await press(page, "I have written it down");
        await shows(page.getByRole("list", { name: "Assigned lessons" }), /^due Jan 13/);
        expect(await violations(page, "all")).toEqual([]);
        await page.goto("about:blank");
        await page.goto(`${room.url}#/${FIRST}`, { waitUntil: "commit" });
        await shows(page, "Exam: Midterm <b>");
        expect(await page.content()).not.toContain(SECRET);
        expect(asked.filter(path => path.startsWith("/vm/"))).toEqual([]);
    });

    await step("she starts with extra time, and gets neither hints nor a score", async () => {
        await giveExtra(10);
        await page.goto(ada.url);
        await follow("Exam: Midterm <b>");
        await shows(page, "including 10 minutes of extra time");
        expect(await violations(page, "all")).toEqual([]);
        await press(page, "Start the exam");
        await ada.student.ready();
        await shows(page, /1:09:\d\d/);
        const picture = page.getByAltText("The pool").first();
        await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth), PATIENCE).toBe(40);
        expect(await page.getByRole("button", { name: /^Hint/ }).count()).toBe(0);
        const [fish] = /\d{4}/.exec(
            await page
                .getByText(/wants \d+ fish/)
                .first()
                .innerText(),
        )!;
        await ada.succeeds(`echo ${fish} > fish.txt`);
        await ada.passes(`Feed the ${SECRET}`);
        await expect.poll(held, PATIENCE).toEqual(["write"]);
        expect(await page.getByText("2 of 5 points").count()).toBe(0);
        expect(await violations(page, "all")).toEqual([]);
    });

    await step("a reload and an outage lose neither work nor time", async () => {
        clock.now += 40 * MINUTE;
        await page.reload();
        await ada.student.ready();
        await shows(page, /29:\d\d/);
        await ada.succeeds("cp fish.txt copy.txt");
        await ada.passes("Keep a copy");
        await press(page, "Exam overview");
        const reconnect = hosted?.cut();
        await room.close();
        clock.now += 45 * MINUTE;
        const port = Number(new URL(room.url).port);
        room = await room.restart({ exams: [midterm], server: { ...server, port, previewPort: 0 } });
        reconnect?.();
        onTestFinished(() => void hosted?.cut()); // a server does not close while a WebSocket is open
        await shows(page, "That includes 45:00 for a server outage.");
        await shows(page, /^29:\d\d left/);
        await expect.poll(held, PATIENCE).toEqual(["write", "copy"]);
        expect(await violations(page, "all")).toEqual([]);
    });

    await step("at the deadline the page leaves the challenge, and does not return to it", async () => {
        await follow(`The second ${SECRET}`);
        await page.getByRole("heading", { name: `The second ${SECRET}` }).waitFor();
        clock.now += 30 * MINUTE;
        await shows(page, "Time is up");
        await page.evaluate(id => location.assign(`#/${id}`), FIRST);
        await page.waitForURL(/#\/exam\//);
        await shows(page, "The server last received your work");
        expect(await violations(page, "all")).toEqual([]);
    });

    await step("with more time she finishes, and sees her result once it is released and accepted", async () => {
        await giveExtra(20);
        await press(page, "Finish the exam");
        await press(page, "Finish now");
        await shows(page, "You have finished");
        await shows(board, "0 working · 1 done");
        expect(await violations(board, "all")).toEqual([]);
        await press(board, "Release results");
        await shows(board.getByRole("alert"), "1 student has a mark that is not verified");
        await press(board, "Release");
        await shows(page, "Your result is not final");
        await press(board, "Accept unverified marks");
        await press(board, "Accept all");
        await shows(board, "1 student has a mark that counts without verification");
        await page.reload();
        await shows(page, "5 of 5 points, accepted without verification");
        await shows(page, "Your result: 5 of 10 points");
        expect(await violations(page, "all")).toEqual([]);
        await page.close();
        await hosted?.close();
    });

    await step("the board's hand-ins pass verification", async () => {
        const out = temporaryFolder();
        await press(board, "Close");
        await press(board, "Export");
        await board.getByRole("checkbox", { name: `The first ${SECRET}` }).check();
        writeFileSync(`${out}/hand-ins.zip`, await download(board, "Hand-ins (zip)"));
        const grades = [
            "grades",
            `${out}/hand-ins.zip`,
            "--course",
            courseFolder(midtermFiles),
            "--from-board",
            "--verify",
            "--output",
            `${out}/grades`,
        ];
        await promisify(execFile)(process.execPath, ["--import", "tsx", "src/cli/main.ts", ...grades], { cwd: root });
        expect(readFileSync(`${out}/grades/grades.csv`, "utf8")).toMatch(/Ada,.*,5,verified/);
    });
});
