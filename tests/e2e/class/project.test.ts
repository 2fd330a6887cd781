/** A pair's project, from the LMS and back. Ada works in the tab, and Ben with git on his own computer. */
// @module-tag slow
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { CLAIM } from "../../../src/classroom/lti/names";
import { verifierFor } from "../../../src/cli/commands/class/verifier";
import { ensurePage } from "../../../src/hosting/server/page";
import { currentImage } from "../../../src/image/store/current-image";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { Student } from "../../browser/student";
import {
    commit,
    git,
    PROJECT,
    projectSources,
    rightFiles,
    servedProject,
    writeFiles,
} from "../../class/project-course";
import { ASSISTANT, FakeLms } from "../../unit/classroom/lti/fake-lms";
import { temporaryFolder } from "../../unit/classroom/server/test-class";
import { download, press, shows } from "./class-room";

test("two students push and resolve a conflict, an assistant marks the report, and both get their marks", async () => {
    const published = [writeFiles(temporaryFolder(), projectSources)];
    const lms = await FakeLms.open({
        now: Date.now,
        verifier: verifierFor({}, undefined)!({ published, examSources: [] }),
        server: { dist: await ensurePage(), image: (await currentImage()).folder, courses: servedProject },
    });
    const authorize = lms.routes["/authorize"]!;
    lms.routes["/authorize"] = async request => ({
        headers: { "content-type": "text/html" },
        body: `${String((await authorize(request)).body).replace("<form", '<form method="post"')}<script>document.forms[0].submit()</script>`,
    });
    const complaints: string[] = [];
    async function launch(user: string, claims: object = {}): Promise<Page> {
        const browser = await openBrowser();
        onTestFinished(() => browser.close());
        const page = browser.context.pages()[0]!;
        page.setDefaultTimeout(180_000);
        page.on("pageerror", error => complaints.push(String(error)));
        // he needs no VM
        if (user === "Ben") await browser.context.route("**/vm/**", route => route.abort());
        lms.server.clock.now = Date.now();
        await page.goto(lms.start(user, { [CLAIM.custom]: { drydock: `lesson:${PROJECT}` }, ...claims }));
        await press(page, user === "Teacher" || user === "Tam" ? "Open the board" : "Open Drydock");
        return page;
    }

    lms.server.clock.now = Date.now();
    const { client: instructor } = await lms.enter("Teacher", { [CLAIM.custom]: { drydock: `lesson:${PROJECT}` } });
    const teacher = await launch("Teacher");
    const [tab, bens] = [await launch("Ada"), await launch("Ben")];
    const ada = new Student(tab);
    const laptop = temporaryFolder();
    const succeeds = async (command: string) =>
        expect((await ada.type(command)).code, await ada.terminalText()).toBe(0);

    await step("the instructor forms the team", async () => {
        await press(teacher, "People");
        await teacher.getByRole("tab", { name: "Teams" }).click();
        await teacher.getByLabel("All 2 shown").check();
        await teacher.getByLabel("Move to team").fill("Red");
        await press(teacher, "Move 2 students");
        await shows(bens, "Submission of Red");
        await teacher.keyboard.press("Escape");
    });

    await step("Ben clones on his computer, and pushes", async () => {
        await bens.getByText("On your own computer", { exact: true }).click();
        await press(bens, "Create a password");
        const password = (await bens.getByText("Your password for git").innerText()).split(" ").at(-1)!;
        const remote = (await bens.getByText(/^git clone /).innerText()).split(" ").at(-1)!;
        await git(laptop, ["clone", remote.replace("student@", `student:${password}@`), "."]);
        await commit(laptop, { Dockerfile: rightFiles.Dockerfile!.replace("USER nobody\n", "") });
        await git(laptop, ["push"]);
    });

    await step("Ada hands in without a clone, from a busy terminal, and resolves a conflict", async () => {
        await commit(laptop, { "REPORT.md": "# By Ben\n" });
        await git(laptop, ["push"]);
        await ada.ready();
        await succeeds("echo '# By Ada' > REPORT.md; mkdir node_modules; touch node_modules/a.js; cd /tmp");
        await tab.keyboard.type("echo busy$?; sleep infinity\n");
        await expect.poll(() => ada.terminalText()).toContain("busy0");
        await press(tab, "Hand in");
        await shows(tab, "Your changes conflict with others on the class server, in REPORT.md.");
        await ada.writeFile("REPORT.md", "# By Ada and Ben\n\nIt is small.\n");
        await press(tab, "Hand in");
        await press(tab, "Yes, continue");
        await shows(tab, "Handed in.");
        expect(await ada.terminalText()).toContain("git push origin main");
        await git(laptop, ["pull", "--ff-only"]);
        const head = (await git(laptop, ["rev-parse", "HEAD"])).slice(0, 7);
        await shows(tab, `The class server confirms that ${head} is your submission.`);
        await shows(bens, new RegExp(`Submitted: ${head}, .*Ada submitted it`, "s"));
        expect(await git(laptop, ["diff", "--name-only", "starter"])).toBe("Dockerfile\nREPORT.md");
        expect(await tab.getByRole("treeitem").allInnerTexts()).not.toContain(".git");
        await ada.skipEnded();
    });

    await step("her run of all tests goes by her files alone", async () => {
        await press(tab, "Run all tests");
        await shows(tab, "60 of 60 tested points");
        expect(await violations(tab, "all")).toEqual([]);
        await succeeds("echo Bye > site/index.html");
        await press(tab, "Run all tests");
        await shows(tab, "20 of 60 tested points");
        await tab.reload();
        await shows(tab, "20 of 60 tested points");
    });

    await step(
        "after the reload and the due date, she sees what a hand-in costs, and keeps the submission",
        async () => {
            await instructor.call("board/project-settings", { lesson: PROJECT, latePercent: 10, isIndividual: false });
            await instructor.call("board/assign", { lesson: PROJECT, due: Date.now() });
            await press(tab, "Hand in");
            const question = tab.getByRole("alertdialog");
            await shows(question, "That is 1 day late, and costs 10 % of your points.");
            await press(question, "Cancel");
            await shows(tab, "Nothing was handed in.");
            await bens.goto(new URL("#/", bens.url()).href);
            await bens
                .getByRole("list", { name: "Assigned lessons" })
                .getByText("submitted", { exact: true })
                .waitFor();
        },
    );

    await step("an assistant marks the report by keyboard, without names", async () => {
        await press(teacher, "Marking");
        await press(teacher, "Run the tests now");
        const board = await launch("Tam", { [CLAIM.roles]: ASSISTANT });
        await press(board, "Marking");
        await board.getByRole("heading", { name: "By Ada and Ben" }).waitFor();
        await board.getByLabel("Hide names").check();
        await board.getByRole("heading", { name: "By … and …" }).waitFor();
        expect(await board.locator("dialog").innerText()).not.toMatch(/Ada|Ben\b/);
        await board.keyboard.press("c");
        await board.keyboard.type("No sizes");
        await board.keyboard.press("Tab");
        await board.keyboard.type("5\n");
        await shows(board, "Your report: 15 of 20");
        await board.keyboard.press("1");
        await shows(board, "Your report: 20 of 20");
        await board.keyboard.press("1");
        await shows(board, "Your report: 15 of 20");
        await board.getByLabel("Show its lines").check();
        await press(board, "Comment on line 3");
        await board.keyboard.type("How small?\n");
        await shows(board, "REPORT.md, line 3: How small?");
        expect(await violations(board, "all")).toEqual([]);
        expect(await board.getByRole("button", { name: "Release" }).count()).toBe(0);
    });

    await step("the release reaches both students, and the LMS", async () => {
        await teacher.getByLabel("Item", { exact: true }).selectOption({ index: 3 });
        await shows(teacher, "The server runs as root.");
        expect(lms.scores()).toEqual([]);
        expect(await tab.content()).not.toContain("as root");
        await press(teacher, "Release");
        await press(teacher, "Release the marks");
        await shows(teacher, "Released to 2 students.");
        await shows(bens, "Your feedback on A web site is ready.");
        await bens.getByRole("link", { name: "Read the feedback" }).click();
        for (const page of [tab, bens]) {
            await shows(page, "only your instructor can change the submission");
            await shows(page, "Your mark: 75 of 100 points");
            await shows(page, "It does not run as root");
        }
        expect(String(await download(bens, "Download the feedback"))).toContain(
            "No sizes (−5 points)\n  REPORT.md, line 3: How small?",
        );
        const scores = () =>
            lms
                .scores()
                .map(({ userId, scoreGiven }) => `${userId} ${scoreGiven}`)
                .sort();
        await expect.poll(scores).toEqual(["id-of-Ada 75", "id-of-Ben 75"]);
    });
    expect(complaints).toEqual([]);
}, 1_500_000);
