/** The machine survives a reload with all that the student did in it, and can be taken back to an earlier step. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SLOW, Visit } from "./visit";

const LESSON = "containers/lifecycle";

describe("a kept machine", () => {
    let visit: Visit;

    beforeAll(async () => {
        visit = await Visit.open();
        await visit.student.open(visit.url, LESSON);
    });
    afterAll(() => visit?.close());

    const passed = (title: string) => visit.student.step(title).getByText("(passed)").first();
    const button = (name: string | RegExp) => visit.page.getByRole("button", { name });
    const says = async (command: string, text: string) => {
        await visit.student.type(command);
        await expect.poll(() => visit.student.terminalText()).toContain(text);
    };
    const openList = async () => {
        await button("Reset").click();
        await visit.page.getByRole("menuitem", { name: /^Restore a checkpoint/ }).click();
    };

    /** A point is listed when it is safe. */
    const isKept = async (name: string) => {
        const count = async () => {
            await openList();
            const points = await visit.page.getByRole("listitem").filter({ hasText: name }).count();
            await visit.page.keyboard.press("Escape");
            return points;
        };
        await expect.poll(count, { timeout: SLOW, interval: 1_000 }).toBe(1);
    };

    test("a reload comes back to the same shell, container and progress", async () => {
        const { student, page } = visit;
        await student.type("cd /var/tmp; mine=kept");
        await student.type("docker run busybox date");
        await student.type("docker ps -a");
        await page.getByRole("radio", { name: "It has stopped, but it still exists" }).check();
        await visit.passes("Run one program");
        // Enter waits only five seconds for the checkpoint, and a busy computer can need longer
        await isKept("Start of step 2");
        await student.type("docker run -d --name clock busybox sh -c 'while true; do date; sleep 2; done'");
        await student.type("docker logs clock");
        await visit.passes("Run in the background");
        await isKept("Start of step 3");

        await page.reload();
        await student.ready();
        expect(await student.terminalText()).toContain("docker logs clock");
        await says("echo $mine in $PWD", "kept in /var/tmp");
        await says("docker ps --format '{{.Names}} {{.State}}'", "clock running");
        await passed("Run in the background").waitFor({ state: "attached" });
    });

    test("going back brings machine and progress of that moment, and says so before", async () => {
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
        await says("docker ps -a --format '{{.Names}}.' | wc -l", "\n1\n");
        await passed("Run one program").waitFor({ state: "attached" });
        expect(await passed("Run in the background").count()).toBe(0);
        await openList();
        await page.getByRole("listitem").filter({ hasText: "Before going back" }).waitFor();
    });
});
