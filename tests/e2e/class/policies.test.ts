/** A late day and a regrade, from the student's page to the LMS. The project's tests are faked, so it needs no guest. */
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { CLAIM } from "../../../src/classroom/lti/names";
import { ensurePage } from "../../../src/hosting/server/page";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { commit, git, PROJECT, rightFiles } from "../../class/project-course";
import { FakeLms } from "../../unit/classroom/lti/fake-lms";
import { DAY, mark, options, runTests } from "../../unit/classroom/server/projects/project-class";
import { temporaryFolder } from "../../unit/classroom/server/test-class";
import { press, shows } from "./class-room";

test("a student spends a late day, disputes an item, and gets the new mark, as does the LMS", async () => {
    const lms = await FakeLms.open({ ...options, server: { ...options.server, dist: await ensurePage() } });
    const { clock } = lms.server;
    const authorize = lms.routes["/authorize"]!;
    lms.routes["/authorize"] = async request => ({
        headers: { "content-type": "text/html" },
        body: `${String((await authorize(request)).body).replace("<form", '<form method="post"')}<script>document.forms[0].submit()</script>`,
    });
    const link = { [CLAIM.custom]: { drydock: `lesson:${PROJECT}` } };
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    await browser.context.route("**/vm/**", route => route.abort());
    const complaints: string[] = [];
    async function launch(user: string, button: string): Promise<Page> {
        const page = await browser.context.newPage();
        page.setDefaultTimeout(60_000);
        page.on("pageerror", error => complaints.push(String(error)));
        await page.goto(lms.start(user, link));
        await press(page, button);
        return page;
    }
    const { client: instructor } = await lms.enter("Teacher", link);
    const board = await launch("Teacher", "Open the board");
    await instructor.call("board/assign", { lesson: PROJECT, due: clock.now - 1 });

    await step("the instructor sets the policy", async () => {
        await press(board, "Marking");
        await board.getByRole("dialog").getByLabel("Lesson", { exact: true }).selectOption(PROJECT);
        await board.getByLabel("Each late day costs").fill("10");
        await board.getByLabel("free late days for all projects").fill("3");
        await press(board, "Save the settings");
        await shows(board, "Saved.");
        await board.keyboard.press("Escape");
    });

    const ada = await launch("Ada", "Open Drydock");
    await step("Ada spends a late day, and hands in on it", async () => {
        await shows(ada, "That is 1 day late, and costs 10 % of your points.");
        await press(ada, "Spend a late day");
        await shows(ada, "Late days: 1 spent on this project, 2 left.");
        await shows(ada, "You can hand in as often as you like until");
        await ada.getByText("On your own computer", { exact: true }).click();
        await press(ada, "Create a password");
        const password = (await ada.getByText("Your password for git").innerText()).split(" ").at(-1)!;
        const remote = (await ada.getByText(/^git clone /).innerText()).split(" ").at(-1)!;
        const laptop = temporaryFolder();
        await git(laptop, ["clone", remote.replace("student@", `student:${password}@`), "."]);
        await commit(laptop, rightFiles);
        await git(laptop, ["push"]);
    });

    await step("she gets her mark, and disputes the report's", async () => {
        await runTests(instructor);
        await mark(instructor, { points: 5 });
        clock.now += DAY;
        const { client } = await lms.enter("Teacher", link);
        await client.call("board/release", { lesson: PROJECT, released: true });
        await ada.reload();
        await shows(ada, "Your mark: 85 of 100 points");
        await shows(ada, "1 late day was spent on it.");
        await expect.poll(() => lms.scores().at(-1)).toMatchObject({ scoreGiven: 85 });
        await press(ada, "Request a regrade: Your report");
        await ada.keyboard.type("It does give a <b>reason</b>.");
        expect(await violations(ada, "all")).toEqual([]);
        await press(ada, "Send the request");
        await shows(ada, "The request has not been answered yet.");
    });

    await step("the instructor answers from the queue", async () => {
        const staff = await launch("Teacher", "Open the board");
        await shows(staff.getByRole("region", { name: "Regrade requests" }), "It does give a <b>reason</b>.");
        await press(staff, "Review and answer");
        await staff.getByRole("textbox", { name: "Answer" }).fill("So it does.");
        await staff.getByLabel("Points, in place of the deductions").fill("15");
        expect(await violations(staff, "all")).toEqual([]);
        await press(staff, "Send the answer");
        await shows(staff, "The answer has been sent.");
        await staff.keyboard.press("Escape");
        await staff.getByRole("region", { name: "Regrade requests" }).waitFor({ state: "detached" });
    });

    await step("the answer and the new mark reach Ada and the LMS", async () => {
        clock.now += 60_000;
        await ada.bringToFront();
        await shows(ada, "Your mark: 95 of 100 points");
        await shows(ada, "Answer: So it does.");
        await expect
            .poll(() => lms.scores().at(-1), { timeout: 20_000 })
            .toMatchObject({
                scoreGiven: 95,
                comment: expect.stringContaining('Regrade of "Your report": So it does.'),
            });
    });
    expect(complaints).toEqual([]);
});
