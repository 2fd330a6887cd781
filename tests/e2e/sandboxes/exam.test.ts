/** The real command with a course for exams, on a real engine. */
// @module-tag slow
import { expect } from "vitest";
import { fetchAbout } from "../../../src/classroom/api/client";
import { joinLink, secretIn } from "../../../src/classroom/api/codes";
import { LessonPage } from "../../browser/lesson-page";
import { WHOLE_LESSON } from "../../browser/step";
import { midtermFiles, scheduleExam, SECRET } from "../../class/exam-course";
import { clientOf } from "../../class/students";
import { reloadsBy } from "../../sandboxes/two-students";
import { acceptAll, courseFolder } from "../../unit/classroom/server/exams/exam-class";
import { press, shows } from "../class/class-room";
import { newBrowser, sandboxServers, temporaryFolder, test } from "./sandbox-server";

const startServer = sandboxServers();

test("an exam on a sandbox continues after the server is killed", { timeout: WHOLE_LESSON }, async () => {
    const server = await startServer(["class", "--data", temporaryFolder(), "--course", courseFolder(midtermFiles)]);
    const secret = secretIn(new URL(server.board).hash)!;
    const instructor = clientOf({ ...server, id: (await fetchAbout(server.url)).id, secret }, secret);
    const exam = await scheduleExam(instructor, Date.now());
    const page = (await newBrowser()).context.pages()[0]!;
    const ada = new LessonPage(page, server.url);
    await page.goto(`${joinLink(server.url, server.joinCode)}#/exam/${exam}`);
    await page.getByLabel("Your name").fill("Ada");
    for (const button of ["Join", "I have written it down", "Start the exam", "In this tab"]) await press(page, button);
    await reloadsBy(ada, "Run on the server");
    const [fish] = /\d{4}/.exec(
        await page
            .getByText(/wants \d+ fish/)
            .first()
            .innerText(),
    )!;
    await ada.succeeds(`echo ${fish} > fish.txt`);
    await ada.passes(`Feed the ${SECRET}`);
    const sandboxes = await server.containers();
    expect(sandboxes).toHaveLength(1);

    await server.kill();
    await server.startAgain();
    await page.getByRole("link", { name: /^Time left/ }).click();
    await shows(page, "for a server outage");
    expect(await server.containers()).toEqual(sandboxes);
    await press(page, "Finish the exam");
    await press(page, "Finish now");
    await shows(page, "You have finished");
    await acceptAll(instructor);
    await instructor.call("board/release-exam", { exam, released: true });
    await shows(page, "Your result: 2 of 10 points");
});
