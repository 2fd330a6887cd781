/**
 * What a browser does to a tab, done to the test's own process: its main thread stands for the page, and the VM's thread
 * for the worker. Nothing here tells the product; it has to notice by itself, as it does in a browser.
 */
import { execFileSync } from "node:child_process";
import { isMainThread } from "node:worker_threads";
import { expect, onTestFinished } from "vitest";

/** Runs a line in the guest, and resolves to its output. */
export type GuestShell = (line: string) => Promise<string>;

/** Seconds, on either side of the length from which the guest's timers do not count a freeze (`hideFreezes`). */
export const SHORT_FREEZE = 30;
export const LONG_FREEZE = 50;

/** Stops every thread of this process. Its clocks run on, as a frozen tab's do. */
export function stopProcess(seconds: number): void {
    if (!isMainThread) throw new Error("This would stop other test files too. Run it in Vitest's pool of forks.");
    execFileSync("sh", ["-c", `kill -STOP ${process.pid}; sleep ${seconds}; kill -CONT ${process.pid}`]);
}

/** Until the test ends. The monotonic clock does not move, as after a computer's sleep. */
function advanceTimeOfDay(seconds: number): void {
    const now = Date.now.bind(Date);
    Date.now = () => now() + seconds * 1_000;
    onTestFinished(() => void (Date.now = now));
}

/** A clock that has lost `seconds` stays that far behind unless it is set. */
async function expectClockSet(sh: GuestShell, seconds: number): Promise<void> {
    const lag = async (): Promise<number> => Date.now() / 1_000 - Number(await sh("date +%s"));
    await expect.poll(lag, { timeout: 500_000, interval: 1_000 }).toBeLessThan(seconds / 2);
}

/**
 * Freezes the tab, and expects that the guest's timers have not counted it and that its time of day is set again. All
 * that a longer freeze than `LONG_FREEZE` changes is the time of day, so the rest of `seconds` is added to that.
 */
export async function freezeTab(sh: GuestShell, seconds: number): Promise<void> {
    const uptime = async (): Promise<number> => parseFloat(await sh("cat /proc/uptime"));
    const began = performance.now();
    const first = await uptime();
    stopProcess(LONG_FREEZE);
    if (seconds > LONG_FREEZE) advanceTimeOfDay(seconds - LONG_FREEZE);
    const counted = (await uptime()) - first;
    // both readings lie within this time, however slow the guest is
    const elapsed = (performance.now() - began) / 1_000;
    expect(elapsed - counted, "seconds hidden from the guest's uptime").toBeGreaterThan(LONG_FREEZE - 1);
    await expectClockSet(sh, seconds);
}

/** The computer sleeps and wakes up. Expects that the guest's time of day is set again. */
export async function suspendComputer(sh: GuestShell, seconds: number): Promise<void> {
    advanceTimeOfDay(seconds);
    await expectClockSet(sh, seconds);
}
