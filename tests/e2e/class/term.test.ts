/** The systemd unit's own command with `--verify`, behind nginx with https and under a sub-path. */
// @module-tag slow
// @debian nginx systemd openssl
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { boardLink, joinLink } from "../../../src/classroom/api/codes";
import { root } from "../../../src/shared/node/project";
import { violations } from "../../browser/axe";
import { CLASSROOM, openBrowser } from "../../browser/chromium";
import { freePort } from "../../browser/free-port";
import { step } from "../../browser/step";
import { Student } from "../../browser/student";
import { realClass, spawnClass } from "../../class/class-process";
import { recipe, startNginx } from "../../class/nginx";
import { join as joinClass, watchBoard } from "../../class/students";
import { folderWith, LESSON, tinyCourse } from "../../unit/classroom/grades/tiny-course";
import { temporaryFolder } from "../../unit/classroom/server/test-class";
import { press, shows } from "./class-room";

const UNIT = join(root, "vm-images/deploy/drydock-class.service");

test("systemd accepts the unit", () => {
    const { status, stderr } = spawnSync("systemd-analyze", ["verify", UNIT], { encoding: "utf8" });
    expect(stderr).not.toContain("drydock");
    expect(status).toBe(0);
});

test("a challenge is assigned, extended, done, verified, backed up and restored", async () => {
    const [home, course, port] = [temporaryFolder(), folderWith(tinyCourse), await freePort()];
    onTestFinished(() => rmSync(course, { recursive: true }));
    const address = `https://${CLASSROOM}:${port}/drydock/`;
    const flags = /drydock class (.*)/
        .exec(readFileSync(UNIT, "utf8").replace(/\\\n */g, ""))![1]!
        .split(" ")
        .map(word => word.replace("/var/lib/drydock", home).replace(/^https:.*/, address));
    const command = [...realClass(), ...flags, "--course", course, "--verify"];
    let server = await spawnClass(command, join(home, "class"));
    onTestFinished(async () => void (await server.stop()));
    await startNginx(recipe(server.url), port);
    const browser = await openBrowser({ anyCertificate: true });
    onTestFinished(() => browser.close());
    browser.context.setDefaultTimeout(120_000);
    const [board, page] = [await browser.context.newPage(), await browser.context.newPage()];
    const dialog = board.locator("dialog");
    async function closeDialog(): Promise<void> {
        expect(await violations(board, "all")).toEqual([]);
        await press(dialog, "Close");
    }
    let assistantsLink = "";

    await step("two students join", async () => {
        await page.goto(joinLink(address, server.joinCode));
        await page.getByLabel("Your name").fill("Ada");
        await press(page.locator("dialog"), "Join");
        await press(page, "I have written it down");
        await joinClass(server, "Bo");
    });

    await step("Ada gets a section with an assistant and a due date, and an extension", async () => {
        await board.goto(boardLink(address, server.secret));
        await board.getByLabel("Lesson", { exact: true }).selectOption(LESSON);
        await press(board, "People");
        await dialog.getByRole("checkbox", { name: "Ada" }).check();
        await dialog.getByLabel("Move to section").fill("Monday");
        await press(dialog, "Move 1 student");
        await shows(dialog, "Ada · Monday");
        await closeDialog();

        await press(board, "People");
        await dialog.getByRole("tab", { name: "Staff" }).click();
        await dialog.getByLabel("Name").fill("Tam");
        await dialog.getByLabel("Monday").check();
        await press(dialog, "Add");
        assistantsLink = await dialog.getByLabel("Link to the board").inputValue();
        await shows(dialog, "Tam · assistant · Monday");
        await closeDialog();

        await press(board, "Assignments");
        await press(dialog, "Assign");
        await dialog.getByRole("combobox", { name: "For" }).selectOption("Monday");
        await dialog.getByLabel("Due").fill("2999-05-04T12:00");
        await press(dialog, "Save the due date");
        await shows(dialog, /The desk, Monday · due May 4, 2999/);
        await closeDialog();

        await board.getByRole("rowheader", { name: "Ada" }).click();
        await press(dialog, "Extension");
        await dialog.getByLabel("Extend until").fill("2999-05-06T12:00");
        await press(dialog, "Save the extension");
        await shows(dialog, /extended to May 6, 2999/);
        await closeDialog();
    });

    await step("she solves one goal, and fakes the other", async () => {
        await shows(page, /due May 6, 2999/);
        await page.getByRole("list", { name: "Assigned lessons" }).getByRole("link", { name: "The desk" }).click();
        const ada = new Student(page);
        await ada.ready();
        const [desk] = /\d{4}/.exec(await page.getByText(/and write \d{4} into/).innerText())!;
        // the prompt appears before the setup has made the network
        const commands = {
            "Tidy up": `until docker network rm stale; do sleep 1; done; echo ${desk} > desk.txt`,
            Greet: "echo 'echo Hello Ada' > greet.sh",
        };
        for (const [goal, command] of Object.entries(commands)) {
            await ada.openStep(goal);
            await ada.type(command);
            await press(ada.step(goal), "Check");
            await ada.step(goal).getByText("(passed)").first().waitFor({ state: "attached" });
        }
        await shows(board, "1 in the queue");
        await shows(page, /^Saved to class$/);
    });

    await step("her assistant sees the verdicts, and nobody else", async () => {
        page.on("dialog", one => void one.accept());
        await page.goto(assistantsLink);
        await page.getByText("The desk · failed verification").waitFor({ timeout: 480_000 });
        expect(await page.getByRole("rowheader").allInnerTexts()).toEqual([expect.stringContaining("Ada")]);
        await page.getByRole("rowheader").click();
        await shows(page, /A hidden check fails/);
        expect(await page.locator("button", { hasText: /Override|Extension|Export|People|Account/ }).count()).toBe(0);
    });

    await step("a backup of the running server restores all of it", async () => {
        await press(board, "Export");
        await press(dialog, "Back up the server now");
        const backup = (await dialog.getByText("Saved on the server").innerText()).replace(/^.*? in /, "");
        await closeDialog();
        expect(await server.stop()).toBe(0);
        expect(server.errors()).toContain('"event":"replayed"');
        const [program, ...rest] = realClass();
        execFileSync(program!, [...rest, "--restore", backup, "--data", join(home, "restored")], { cwd: root });
        server = await spawnClass(command, join(home, "restored"));
        expect((await watchBoard(server)).board).toMatchObject({
            students: [{ section: "Monday", extensions: [{}] }, {}],
            results: [{ earned: 2, steps: { tidy: { verdict: { status: "verified" } }, greet: { earned: 0 } } }],
        });
    });
});
