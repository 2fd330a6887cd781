/** From a roster with untidy groups to confirmed teams, on the board and on a student's page. It needs no guest. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { boardLink, joinLink } from "../../../src/classroom/api/codes";
import { ensurePage } from "../../../src/hosting/server/page";
import { encodeText } from "../../../src/shared/bytes/bytes";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { step } from "../../browser/step";
import { PROJECT } from "../../class/project-course";
import { join } from "../../class/students";
import { options } from "../../unit/classroom/server/projects/project-class";
import { openClass } from "../../unit/classroom/server/test-class";
import { press, shows } from "./class-room";

const ROSTER = `Name,ID,Section,Project group
Ada A,1,Monday,Falcons
Ben B,2,Monday,Falcon
Cem C,3,Monday,TBD
Dee D,4,Monday,TBD
Eli E,5,Friday,Falcons
`;

test("an instructor confirms a roster's teams and a claimed name, and that student confirms a teammate", async () => {
    const room = await openClass({
        ...options,
        // a student's page looks again when the server's time has changed
        now: Date.now,
        roster: { name: "roster.csv", content: encodeText(ROSTER) },
        server: { ...options.server, dist: await ensurePage() },
    });
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    browser.context.setDefaultTimeout(60_000);
    await browser.context.route("**/vm/**", route => route.abort());
    const [board, ada] = [await browser.context.newPage(), await browser.context.newPage()];

    await step("a student waits for the teams", async () => {
        await ada.goto(joinLink(room.url, room.joinCode));
        await ada.getByLabel("Your name").selectOption({ label: "Ada A" });
        await press(ada.locator("dialog"), "Join");
        await press(ada, "I have written it down");
        await ada.goto(`${room.url}#/${PROJECT}`);
        await shows(ada, "Your instructor has not confirmed the teams yet.");
    });

    await step("the board points out placeholders and near-duplicates, and a choice outlasts its dialog", async () => {
        await board.goto(boardLink(room.url, room.secret));
        await shows(board, "The roster's groups would make or change teams.");
        await press(board, "Review the teams");
        await shows(board, "This looks like a placeholder");
        await shows(board, 'Nearly the same name as "Falcons".');
        await board.getByRole("combobox", { name: "Falcon · Monday" }).selectOption("Merge into Falcons · Monday");
        await shows(board, "They join Falcons · Monday.");
        await board.keyboard.press("Escape");
        await press(board, "Review the teams");
        await shows(board, "They join Falcons · Monday.");
        expect(await violations(board, "all")).toEqual([]);
        await press(board, "Confirm the teams");
        await shows(board, "The teams are confirmed.");
        await board.keyboard.press("Escape");
    });

    await step("nobody reaches the team's work before they are confirmed", async () => {
        const { entry } = (await room.snapshot()).settings.roster.find(({ name }) => name === "Ben B")!;
        await join(room, { entry });
        await shows(ada, "Nobody has confirmed yet that you belong to your team.");
        await board.setViewportSize({ width: 390, height: 844 });
        await board.getByRole("tab", { name: "teams to confirm" }).click();
        await shows(board, "Confirm all 2");
        await press(board, "Confirm Ada A");
        await press(ada, "Confirm Ben B");
        await press(ada, "Yes, confirm");
        await shows(ada, "Ada A, Ben B");
        await shows(board, "No member waits to be confirmed.");
    });
});
