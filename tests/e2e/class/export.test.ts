/** The board's export into a column of the LMS's gradebook. */
// @module-tag slow
import { expect, onTestFinished, test } from "vitest";
import { encodeText } from "../../../src/shared/bytes/bytes";
import { boardLink } from "../../../src/classroom/api/codes";
import { violations } from "../../browser/axe";
import { openBrowser } from "../../browser/chromium";
import { clientOf, join, progressIn } from "../../class/students";
import { CANVAS } from "../../unit/classroom/grades/lms-exports";
import { ClassRoom, download, LESSON, press, shows } from "./class-room";

test("the instructor chooses a column of the roster, and what it is out of", async () => {
    const room = new ClassRoom({ roster: { name: "canvas.csv", content: encodeText(CANVAS) } });
    await room.start();
    onTestFinished(() => room.remove());
    const { entries } = await clientOf(room.server).call("roster", { joinCode: room.server.joinCode });
    const { client } = await join(room.server, { entry: entries[0]!.entry });
    await client.call("save", { lesson: LESSON, progress: { progress: progressIn(LESSON, { write: 1 }), base: null } });
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.context.newPage();
    await page.goto(boardLink(room.address(), room.server.secret));

    await press(page, "Export");
    await shows(page, "The roster is a Canvas gradebook export with 2 students.");
    await page.getByLabel("Column of the roster").selectOption("Lab 2 (81)");
    expect(String(await download(page, "Roster, filled in"))).toContain(",ada,A,20\n");
    await shows(page, 'Scaled "Lab 2 (81)" from 4 to 40 points.');
    expect(await violations(page, "all")).toEqual([]);
    await page.getByLabel("Out of").fill("15");
    expect(String(await download(page, "Roster, filled in"))).toContain(",ada,A,7.5\n");
});
