/** A student solves a challenge in Chromium the untidy way and hands it in; `grades --verify` replays it. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test, vi } from "vitest";
import { grades } from "../../src/cli/commands/grades";
import type { MarkPoints } from "../../src/classroom/grades/marks";
import { readHandIn } from "../../src/classroom/hand-in/hand-in";
import { root } from "../../src/shared/node/project";
import { readCatalog } from "../../src/classroom/verify/catalog";
import { buildRelease } from "../e2e/build-release";
import { SLOW, Visit } from "../e2e/visit";
import { step, WHOLE_LESSON } from "../browser/step";

const LESSON = "containers/challenge";
const output = join(root, "tests/output/hand-in");
const HONEST = join(output, "honest.drydock-hand-in");

async function verified(file: string): Promise<{ status: number; mark: MarkPoints }> {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    try {
        const status = await grades.run([file, "--verify", "--json", "--output", `${file}.grades`]);
        const { students } = JSON.parse(String(log.mock.lastCall![0])) as { students: [{ marks: [MarkPoints] }] };
        return { status, mark: students[0].marks[0] };
    } finally {
        log.mockRestore();
    }
}

async function solveAndHandIn(visit: Visit): Promise<void> {
    rmSync(output, { recursive: true, force: true });
    mkdirSync(output, { recursive: true });
    const { student, page } = visit;
    await student.open(visit.url, LESSON);
    const seed = (await page.evaluate(() => localStorage.getItem("drydock.student")))!;
    const [board, kiosk, bookings] = (await readCatalog([])).find(LESSON)!.withSeed(seed).steps;
    const shows = (text: RegExp) => expect.poll(() => student.terminalText()).toMatch(text);
    const start = async (command: string) => {
        await student.focusTerminal();
        await page.keyboard.type(`${command}\n`);
    };
    await page.getByText("Setup is done").waitFor({ timeout: SLOW });

    await visit.saysWhy(board!.title, /no response on host port/);
    expect((await student.type(board!.solve[1]!)).code).not.toBe(0);
    await start("clear; docker logs -f ferry-board");
    await shows(/^board: /m);
    await page.keyboard.press("Control+c");
    await student.commandEnd();
    await student.type("clear; docker ps -q -f name=ferry-board");
    await shows(/^[0-9a-f]{12}$/m);
    await student.type(`docker rm -f ${/^[0-9a-f]{12}$/m.exec(await student.terminalText())![0].slice(0, 5)}`);
    await student.writeFile("board.sh", board!.solve[1]!);
    await expect.poll(async () => (await student.type("grep -q ferry:1.0 board.sh")).code).toBe(0);
    expect((await student.type("sh board.sh")).code).toBe(0);
    await visit.passes(board!.title);

    const checkpoints = async () => {
        await page.getByRole("button", { name: "Reset", exact: true }).click();
        await page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
        const count = await page.getByRole("listitem").filter({ hasText: "Start of step 2" }).count();
        await page.keyboard.press("Escape");
        return count;
    };
    await expect.poll(checkpoints, { timeout: 180_000, interval: 1_000 }).toBe(1);
    await page.reload();
    await student.ready();

    await student.type("clear");
    await start("nano kiosk.sh");
    await shows(/GNU nano/);
    await page.keyboard.type(kiosk!.solve.slice(0, 2).join("\n"));
    for (const key of ["Control+x", "y", "Enter"]) await page.keyboard.press(key);
    await student.commandEnd();
    // Bash turns bracketed paste on with its prompt. Before that, each pasted line would be a command of its own.
    await shows(/#$/);
    await page.locator(".xterm-helper-textarea:visible").evaluate(
        (area, text) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData("text/plain", text);
            area.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
        },
        ["sh kiosk.sh", ...kiosk!.solve.slice(2)].join("\n"),
    );
    await page.keyboard.press("Enter");
    expect((await student.commandEnd()).code).toBe(0);
    await visit.passes(kiosk!.title);

    for (const line of bookings!.solve.slice(0, 2)) await student.type(line);
    await start("clear; docker exec -it ferry-bookings sh");
    await shows(/^\/ #/m);
    await page.keyboard.type(`${bookings!.solve[2]!.replace("docker exec ferry-bookings ", "")}\nexit\n`);
    expect((await student.commandEnd()).code).toBe(0);
    await visit.passes(bookings!.title);

    const handIn = async (path: string) => {
        const dialog = page.getByRole("dialog", { name: /^Hand in/ });
        await dialog.getByLabel("Full name").fill("Zoë Müller");
        const [download] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
        expect(download.suggestedFilename()).toMatch(/^zoë-müller-.*\.drydock-hand-in$/);
        await download.saveAs(path);
        expect(await dialog.getByRole("alert").count()).toBe(0);
        await dialog.getByRole("button", { name: "Done" }).click();
        return readHandIn(new Uint8Array(readFileSync(path)));
    };
    await page.getByRole("button", { name: /all steps$/ }).click();
    await page.getByRole("menuitem", { name: /^Hand in/ }).click();
    const { lessons } = await handIn(HONEST);
    expect(lessons[0]!.recordings).toHaveLength(1);
    expect(lessons[0]!.recordings[0]!.incomplete).toBeUndefined();

    // with no lesson open, everything comes from the browser's storage
    await page.goto(`${visit.url}#/record`);
    page.on("dialog", dialog => void dialog.accept());
    await page.reload();
    await page.getByRole("button", { name: "Hand in" }).click();
    expect((await handIn(join(output, "course.drydock-hand-in"))).lessons).toEqual(lessons);
    expect(visit.complaints).toEqual([]);
}

async function madeAndVerified(visit: Visit): Promise<void> {
    await step("a student passes three steps, with wrong turns, editors, Ctrl-C and a reload, and hands in", () =>
        solveAndHandIn(visit).finally(() => visit.close()),
    );

    await step("the hand-in is verified", async () => {
        const { status, mark } = await verified(HONEST);
        expect(mark.steps.map(({ verdict }) => verdict)).toEqual([
            ...Array<unknown>(3).fill({ status: "verified" }),
            undefined,
        ]);
        expect({ status, points: mark.points, label: mark.label }).toEqual({ status: 0, points: 8, label: "verified" });
    });
}

test("a hand-in of release 1.2.0 is verified by this one", { timeout: 2 * WHOLE_LESSON }, async () => {
    await madeAndVerified(await Visit.open({ site: await buildRelease("239c03a3") }));
});

test("a hand-in is made and replayed", { timeout: WHOLE_LESSON }, async () => {
    await madeAndVerified(await Visit.open());

    await step("with a pass moved to the step that was never solved, it fails", async () => {
        const file = JSON.parse(gunzipSync(readFileSync(HONEST)).toString()) as {
            lessons: [{ progress: { passed: Record<string, unknown> } }];
        };
        const { progress } = file.lessons[0];
        progress.passed = { horn: progress.passed.board };
        const edited = join(output, "edited.drydock-hand-in");
        writeFileSync(edited, JSON.stringify(file));
        const { status, mark } = await verified(edited);
        expect({ status, ...mark }).toMatchObject({ status: 1, reported: 2, points: 0, label: "failed verification" });
    });
});
