/**
 * `bench --builds --together`. A shared computer's speed drifts by more than most changes gain, so two pages run each
 * command at the same moment, one on each core, and what counts is the CPU time of the guest's thread.
 */
import { delay } from "../../src/shared/async/abort";
import { openBrowser, type Browser } from "../browser/chromium";
import { Student } from "../browser/student";
import { visitOf } from "./browser";
import { tabProcess, workerSeconds } from "./processes";
import type { Runner } from "./runner";

/** Each call resolves once there have been `count` of them. */
function barrier(count: number): () => Promise<void> {
    const waiting: (() => void)[] = [];
    return () =>
        new Promise(resolve => {
            if (waiting.push(resolve) === count) for (const release of waiting.splice(0)) release();
        });
}

/** The guest's thread is the busiest of the tab's workers. */
function timedByCpu({ name, run }: Runner, pid: number, meet: () => Promise<void>): Runner {
    return {
        name,
        async run(command) {
            await meet();
            const before = workerSeconds(pid);
            const result = await run(command);
            const spent = [...workerSeconds(pid)].map(([id, seconds]) => seconds - (before.get(id) ?? 0));
            return { ...result, seconds: Math.max(...spent) };
        },
    };
}

/** `work` must run the same number of commands on each page. `reading`: seconds. */
export async function visitTogether(
    urls: readonly string[],
    lesson: string,
    reading: number,
    work: (runner: Runner, place: number) => Promise<void>,
): Promise<void> {
    const browsers: Browser[] = [];
    try {
        while (browsers.length < urls.length) browsers.push(await openBrowser());
        const students = browsers.map(({ context }) => new Student(context.pages()[0]!));
        const pids: number[] = [];
        // in turn, which tells their processes apart
        for (const [place, student] of students.entries()) {
            await student.open(urls[place]!, lesson);
            pids.push(tabProcess(pids));
        }
        await delay(1000 * reading);
        const meet = barrier(urls.length);
        await Promise.all(
            students.map((one, place) => work(timedByCpu(visitOf(one).runner, pids[place]!, meet), place)),
        );
    } finally {
        for (const browser of browsers) await browser.close();
    }
}
