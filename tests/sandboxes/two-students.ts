/** Two students of a class complete Flask at the same time, each in a sandbox, whichever driver runs them. */
import { expect } from "vitest";
import { joinLink } from "../../src/classroom/api/codes";
import { openBrowser, type Browser } from "../browser/chromium";
import { LessonPage } from "../browser/lesson-page";
import { step } from "../browser/step";
import { FLASK, flaskSteps } from "../deployments/lessons";
import { press } from "../e2e/class/class-room";

/** A class without a roster. `url` ends in a slash. */
export interface ClassInvitation {
    url: string;
    joinCode: string;
}

/** Presses a button that reloads the page, and waits for a prompt. */
export async function reloadsBy({ page, student }: LessonPage, button: string): Promise<void> {
    await Promise.all([page.waitForEvent("load"), press(page, button)]);
    await student.ready();
}

/** Resolves at a prompt of the Flask lesson. */
export async function joinOnServer(
    browser: Browser,
    { url, joinCode }: ClassInvitation,
    name: string,
): Promise<LessonPage> {
    const page = browser.context.pages()[0]!;
    page.setDefaultTimeout(120_000);
    const response = await page.goto(`${joinLink(url, joinCode)}#/`);
    expect(response?.status(), "the status of the join link").toBe(200);
    await page.getByLabel("Your name").fill(name);
    await press(page.locator("dialog"), "Join");
    await press(page, "I have written it down");
    await page.goto(`${url}#/${FLASK}`);
    await press(page, "In this tab");
    const lesson = new LessonPage(page, url);
    await reloadsBy(lesson, "Run on the server");
    await page.getByRole("button", { name: "On the server" }).waitFor();
    return lesson;
}

/** `afterwards` runs while the browsers are still open. The students' names are Ada and Ben. */
export async function twoStudentsCompleteFlask(
    invitation: ClassInvitation,
    afterwards?: (ada: LessonPage, ben: LessonPage) => Promise<void>,
): Promise<void> {
    const browsers = await Promise.all([openBrowser(), openBrowser()]);
    const complaints: string[] = [];
    for (const { context } of browsers) context.on("weberror", error => complaints.push(String(error.error())));
    try {
        const both = await Promise.all([
            joinOnServer(browsers[0], invitation, "Ada"),
            joinOnServer(browsers[1], invitation, "Ben"),
        ]);
        const each = (work: (lesson: LessonPage) => Promise<void>) => () => Promise.all(both.map(work));
        await step(
            "each has a 64-bit engine",
            each(one => one.succeeds("docker version -f '{{.Server.Arch}}' | grep amd64")),
        );
        await step(
            "writeApp",
            each(one => one.writeApp()),
        );
        // they publish the same ports, which one engine would refuse
        for (const [name, work] of Object.entries(flaskSteps)) await step(name, each(work));
        await afterwards?.(...both);
        expect(complaints).toEqual([]);
    } finally {
        await Promise.all(browsers.map(browser => browser.close()));
    }
}
