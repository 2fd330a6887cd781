// @module-tag slow
import { expect } from "vitest";
import { violations } from "../../browser/axe";
import { step, WHOLE_LESSON } from "../../browser/step";
import { twoStudentsCompleteFlask } from "../../sandboxes/two-students";
import { press, shows } from "../class/class-room";
import { freshPrompt, PATIENCE, sandboxServers, temporaryFolder, test } from "./sandbox-server";

const startServer = sandboxServers();

test(
    "two students complete Flask in sandboxes on Docker; the board restarts one, and signing out ends one",
    { timeout: WHOLE_LESSON },
    async () => {
        const server = await startServer(["class", "--data", temporaryFolder()]);
        await twoStudentsCompleteFlask(server, async (ada, ben) => {
            const board = await ada.page.context().newPage();
            board.setDefaultTimeout(PATIENCE.timeout);
            const list = board.getByRole("region", { name: "Sandboxes" });

            await step("the board restarts Ben's sandbox, which keeps his files, and not Ada's", async () => {
                await board.goto(server.board);
                await shows(list, "2 of 40 in use");
                await press(list.getByRole("listitem").filter({ hasText: "Ben" }), "Restart");
                expect(await violations(board, "all")).toEqual([]);
                await press(list, "Restart the sandbox");
                await shows(ben.page, "Your instructor has restarted your sandbox.");
                await freshPrompt(ben);
                await ben.succeeds("test -s Dockerfile && docker info | grep 'Containers: 0'");
                await ada.succeeds("docker info | grep 'Running: 2'");
            });

            await step("Ben signs out, and the next person at his computer gets no sandbox", async () => {
                await press(ben.page, "Class: Ben");
                await Promise.all([ben.page.waitForEvent("load"), press(ben.page, "Sign out")]);
                await expect.poll(() => server.containers(), PATIENCE).toHaveLength(1);
                await shows(list, "1 of 40 in use");
                await ben.page.goto(`${server.url}#/playground`);
                await press(ben.page, "In this tab");
                await shows(ben.page, "Join the class to get a sandbox on the server.");
            });
        });
    },
);
