/** One visit to a lesson in Chromium, with the pauses of a student who reads. */
import type { Page } from "playwright-core";
import { openBrowser } from "../../browser/chromium";
import { Student } from "../../browser/student";
import { countBytes, visitOf } from "../browser";
import { STEP_SHARE } from "../flags";
import { succeed } from "../measure";
import { peakMemory } from "../processes";
import { waitsOf, type Solution, type Wait } from "./solutions";

export interface LessonVisit {
    waits: Wait[];
    /** Seconds and MB until the prompt, and MB after it. */
    prompt: number;
    megabytesBefore: number;
    megabytesAfter: number;
    /** MB: the peak resident memory of the tab's process. */
    memory: number;
}

/** `profile`: with what earlier visits have cached. `reading`: seconds before the first step. */
export async function visitLesson(url: string, solution: Solution, profile: string, reading: number) {
    const browser = await openBrowser({ profile });
    try {
        const page = browser.context.pages()[0] ?? (await browser.context.newPage());
        await forgetWork(page, url);
        const bytes = countBytes(page);
        const student = new Student(page);
        await student.open(url, solution.id);
        const before = await bytes();
        const prompt = await page.evaluate(() => performance.getEntriesByName("drydock:prompt")[0]!.startTime / 1000);
        const { runner } = visitOf(student);
        await succeed(runner, solution.ready);
        const read = (step: number) => page.waitForTimeout(1000 * reading * (step === 0 ? 1 : STEP_SHARE));
        const waits = await waitsOf(solution, runner, read);
        const megabytesAfter = ((await bytes()) - before) / 1e6;
        const visit: LessonVisit = { waits, prompt, megabytesBefore: before / 1e6, megabytesAfter, memory: peakMemory() };
        return visit;
    } finally {
        await browser.close();
    }
}

/** A return visit begins the lesson again, but keeps the caches and the unpacked snapshot. */
async function forgetWork(page: Page, url: string): Promise<void> {
    await page.goto(`${url}config.json`);
    await page.evaluate(async () => {
        localStorage.clear();
        for (const { name } of await indexedDB.databases())
            await new Promise(resolve => (indexedDB.deleteDatabase(name!).onsuccess = resolve));
        const files = await navigator.storage.getDirectory();
        await files.removeEntry("points-1", { recursive: true }).catch(() => undefined); // a first visit has none
    });
}
