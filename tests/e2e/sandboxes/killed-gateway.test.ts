// @module-tag slow
import { expect } from "vitest";
import type { LessonPage } from "../../browser/lesson-page";
import { step, WHOLE_LESSON } from "../../browser/step";
import { flaskSteps } from "../../deployments/lessons";
import { joinOnServer } from "../../sandboxes/two-students";
import { press, shows } from "../class/class-room";
import { freshPrompt, newBrowser, PATIENCE, sandboxServers, temporaryFolder, test } from "./sandbox-server";

const KILLS = 20;

const startServer = sandboxServers();

test(
    "the gateway is killed 20 times during a lesson: every student reattaches, and no file is lost",
    { timeout: WHOLE_LESSON },
    async () => {
        const server = await startServer(["class", "--data", temporaryFolder()]);
        // only from the second start on is the port fixed, and with it the preview's
        await server.kill();
        await server.startAgain();
        const students = await Promise.all(
            ["Ada", "Ben"].map(async name => joinOnServer(await newBrowser(), server, name)),
        );
        const each = (work: (lesson: LessonPage) => Promise<unknown>) => Promise.all(students.map(work));
        await expect.poll(() => server.containers(), PATIENCE).toHaveLength(2);
        const sandboxes = await server.containers();

        await each(one => one.writeApp());
        await each(({ student }) => student.writeFile("edited", "edit 0"));

        const steps = Object.values(flaskSteps);
        for (let kill = 1; kill <= KILLS; kill++)
            await step(`kill ${kill}`, async () => {
                // so that the kill finds data on its way to the page
                await each(one =>
                    one.succeeds(`until grep -qx 'edit ${kill}' edited; do date >> ticks; sleep 0.3; done &`),
                );
                await server.kill();
                await each(({ page }) => shows(page, "Waiting for the network"));
                await each(async ({ page, student }) => {
                    await student.writeFile("edited", `edit ${kill}`);
                    await student.focusTerminal();
                    await page.keyboard.type("wait; grep edit edited >> log\n");
                });
                await server.startAgain();
                await each(async ({ student }) => expect((await student.commandEnd()).code).toBe(0));
                if (kill % 4 === 0) await each(steps.shift()!);
            });
        expect(await server.containers()).toEqual(sandboxes);

        await step("a fresh sandbox gets every file from the browser", () =>
            each(async one => {
                await one.succeeds("touch /tmp/done; md5sum ticks > sum; touch arrived");
                await one.page.getByRole("treeitem", { name: "arrived" }).waitFor();
                await press(one.page, "Reset");
                await one.page.getByRole("menuitem", { name: "Restart the machine" }).click();
                await press(one.page.getByRole("alertdialog"), "Restart");
                await expect
                    .poll(async () => (await server.containers()).some(id => sandboxes.includes(id)), PATIENCE)
                    .toBe(false);
                await freshPrompt(one);
                await one.succeeds(`test ! -e /tmp/done && md5sum -c sum && seq -f 'edit %g' ${KILLS} | cmp - log`);
            }),
        );
    },
);
