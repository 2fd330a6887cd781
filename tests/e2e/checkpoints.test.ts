/** The machine survives a reload with all that the student did in it, and can be taken back to an earlier step. */
// @module-tag slow
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { SLOW, Visit } from "./visit";

const LESSON = "containers/lifecycle";

describe("a kept machine", () => {
    let visit: Visit;

    const passed = (title: string) => visit.student.step(title).getByText("(passed)").first();
    const button = (name: string | RegExp) => visit.page.getByRole("button", { name });
    const says = async (command: string, text: string) => {
        expect(await visit.student.type(command)).toMatchObject({ command });
        await visit.terminalShows(text);
    };
    const openList = async () => {
        await button("Reset").click();
        await visit.page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
    };

    /** A point is listed when it is safe. */
    const isKept = async (name: string) => {
        await openList();
        await visit.page
            .getByRole("listitem")
            .filter({ hasText: name })
            .waitFor({ timeout: SLOW / 5 });
        await visit.page.keyboard.press("Escape");
        await visit.page.getByRole("dialog").waitFor({ state: "detached" });
    };

    // The student passes two steps, and types the second one's first command as soon as the first has passed.
    beforeEach(async () => {
        visit = await Visit.open();
        const { student, page } = visit;
        await student.open(visit.url, LESSON);
        await student.type("cd /var/tmp; mine=kept");
        await student.type("docker run busybox date");
        await student.type("docker ps -a");
        await page.getByRole("radio", { name: "It has stopped, but it still exists" }).check();
        await visit.passes("Run one program");
        await student.type("docker run -d --name clock busybox sh -c 'while true; do date; sleep 2; done'");
        await student.type("docker logs clock");
        await visit.passes("Run in the background");
        await isKept("Start of step 3");
    });
    afterEach(() => visit?.close());

    test("a reload comes back to the same shell, container and progress, and counts no command again", async () => {
        const { student, page } = visit;
        await page.reload();
        await student.ready();
        await visit.terminalShows("docker logs clock");
        await says("echo $mine in $PWD", "kept in /var/tmp");
        await says("docker ps --format '{{.Names}} {{.State}}'", "clock running");
        await passed("Run in the background").waitFor({ state: "attached" });
    });

    test("going back brings machine and progress from before the step's first key, and says so before", async () => {
        const { student, page } = visit;
        await openList();
        await button(/^Go back to Start of step 2/).click();
        await page
            .getByRole("alertdialog")
            .getByText(/without the step "Run in the background"/)
            .waitFor();
        await Promise.all([
            page.waitForEvent("load", { timeout: SLOW }),
            page.getByRole("alertdialog").getByRole("button", { name: "Go back" }).click(),
        ]);
        await student.ready();
        // going back empties the prompt, and Ctrl+Y would put what stood there in front of the next command
        await visit.terminalShows("docker ps -a");
        await student.focusTerminal();
        await page.keyboard.press("Control+y");
        const count = "docker ps -a --format '{{.Names}}.' | wc -l";
        await page.keyboard.type(`${count}\n`);
        expect(await student.commandEnd()).toMatchObject({ command: count });
        await visit.terminalShows("\n1\n");
        await passed("Run one program").waitFor({ state: "attached" });
        expect(await passed("Run in the background").count()).toBe(0);
        await openList();
        await page.getByRole("listitem").filter({ hasText: "Before going back" }).waitFor();
    });
});
