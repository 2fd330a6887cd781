/** axe on messages, shared terminals and statistics. The other end of each is a page's code without a browser. */
// @module-tag slow
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { boardLink } from "../../../src/classroom/api/codes";
import { Presenter } from "../../../src/classroom/api/live/presenter";
import { ensurePage } from "../../../src/hosting/server/page";
import { KeyboardUser } from "../../browser/keyboard-user";
import { agreeingPage, askToWatch, connector, EchoDesk } from "../../class/live";
import { clientOf, failedCheck } from "../../class/students";
import { draft, raise } from "../../unit/classroom/server/help/staffed-class";
import { emptyClass, FAULTS, LESSON as SHOP, play } from "../../unit/classroom/server/statistics/simulated-class";
import { ClassRoom, download, LESSON, press, shows } from "../class/class-room";
import { MARKUP } from "../class/crowd";
import { joinAs, terminalShows } from "../class/help-scenario";
import { newBrowser, PATIENCE } from "../sandboxes/sandbox-server";
import { audit } from "./audit";

const OUTPUT =
    "\x1b[32m/workspace\x1b[0m # docker ps -a\r\nCONTAINER ID   IMAGE     STATUS\r\n0f3a9c1b7d2e   busybox   Exited (1)\r\n# ";
const REPLY = `Read its \`log\` first. ${MARKUP}\n\`\`\`\ndocker logs shop\n\`\`\``;

describe.each([
    [1440, "light"],
    [1024, "dark"],
    [320, "dark"],
] as const)("at %i pixels in the %s theme", (width, colorScheme) => {
    async function openPage(): Promise<Page> {
        const page = (await newBrowser()).context.pages()[0]!;
        await page.setViewportSize({ width, height: 844 });
        await page.emulateMedia({ colorScheme });
        return page;
    }

    test("a student reads messages, is watched, and sees the instructor's terminal", async () => {
        const [room, page] = [new ClassRoom(), await openPage()];
        await room.start();
        onTestFinished(() => room.remove());
        const instructor = clientOf(room.server, room.server.secret);
        await joinAs(page, room.address(), room.server.joinCode, "Ada");
        await instructor.call("board/announce", { section: null, ...draft("The lab closes at five.") });
        await shows(page, "The lab closes at five.");
        const watcher = await askToWatch(room.server, instructor, 1);
        await shows(page, "Open a lesson to allow it.");
        await audit(page, "start page with a request");

        await page.goto(`${room.address()}#/${LESSON}`);
        await page.locator(".failure").waitFor(); // there is no image
        await instructor.call("board/reply", { student: 1, ...draft(REPLY) });
        const user = new KeyboardUser(page);
        await user.press("Allow watching");
        await expect.poll(() => watcher.state.stage, PATIENCE).toBe("watching");
        watcher.askToType();
        await shows(page, "asks to type");
        await audit(page, "asked to type");
        await press(page, "Read 2 messages");
        await shows(page.locator("dialog"), MARKUP);
        await audit(page, "messages");
        await press(page, "Close");
        await press(page, "Stop sharing");

        const desk = new EchoDesk("playground");
        desk.print(OUTPUT);
        const presenter = new Presenter(
            connector(room.server),
            async () => (await instructor.call("board/present", {})).ticket,
        );
        onTestFinished(() => presenter.stop());
        await presenter.start(desk);
        await page.keyboard.press("Alt+3");
        const shown = page.getByRole("group", { name: "Terminal of Instructor, read-only" });
        await terminalShows(shown, "Exited (1)");
        await audit(page, "presented terminal");
        await shown.locator("textarea").focus();
        await page.keyboard.press("Shift+Tab");
        expect(await page.locator(":focus").getAttribute("aria-label")).toBe("Hide Instructor's terminal");
        await press(page, "Enlarge Instructor's terminal");
        await terminalShows(page.locator("dialog"), "Exited (1)");
        await audit(page, "enlarged terminal");
    });

    test("staff reply, type, announce and read the statistics", async () => {
        const [room, page] = [await emptyClass({ server: { dist: await ensurePage() } }), await openPage()];
        const mistakes = {
            transcript: [failedCheck("repair", 1)],
            help: { look: { hints: 1, wrong: { state: ["running"] } } },
        };
        for (const fault of FAULTS)
            for (let index = 0; index < 10; index++)
                await play(room, {
                    fault,
                    seconds: [20, 60, 20],
                    ...(fault === "network" ? { passes: 1, ...mistakes } : { passes: 3 }),
                });
        const ada = await play(room, { name: "Ada", fault: "port", passes: 1 });
        await raise(ada, `Why does it stop? ${MARKUP}`);
        await ada.client.call("send-message", draft(REPLY));
        const desk = new EchoDesk(SHOP);
        desk.print(OUTPUT);
        desk.file = { path: "Dockerfile", text: `FROM busybox\n# ${MARKUP}\n`, isCut: false };
        await ada.client.call("presence", { place: null, visible: true });
        const link = agreeingPage(room, ada.client, desk);
        onTestFinished(() => link.stop());

        await page.goto(boardLink(room.url, room.secret));
        if (width < 900) await page.getByRole("tab", { name: /^Hands/ }).click();
        await press(page, "Claim the hand of Ada");
        await shows(page, "You are answering.");
        await audit(page, "claimed hand");
        await press(page.getByRole("region", { name: "Unread messages" }), "Reply to Ada");
        const [user, terminal] = [new KeyboardUser(page), page.getByRole("group", { name: "Terminal of Ada" })];
        await user.fill("Your reply", "Let me look.");
        for (const button of ["Send", "Ask to watch", "Ask to type"]) await user.press(button);
        await shows(page, "You can type in the terminal");
        await terminal.locator("textarea").focus();
        for (const key of ["l", "Tab", "Escape", "F6"]) await page.keyboard.press(key);
        await expect.poll(() => desk.typed.map(({ text }) => text), PATIENCE).toEqual(["l", "\t", "\x1b"]);
        expect(await page.locator(":focus").innerText()).toBe("Stop watching");
        await audit(page, "watching");
        await press(page, "Close");
        await expect.poll(() => link.sharing.state, PATIENCE).toBeUndefined();

        await press(page, "Announcements");
        await page.getByLabel("New announcement").fill(REPLY);
        await press(page, "Announce");
        await shows(page.getByRole("log"), MARKUP);
        await audit(page, "announcements");
        for (const button of ["Close", "Present"]) await press(page, button);
        await audit(page, "present");
        for (const button of ["Close", "Statistics"]) await press(page, button);
        await shows(page, "Of 31 students, 31 began and 20 finished.");
        await audit(page, "statistics");
        await page.getByText("is clearly harder:").scrollIntoViewIfNeeded();
        await audit(page, "variants");
        expect(String(await download(page, "Download as CSV"))).toContain("fault 3,comparison,Repair,clearly harder");
    });
});
