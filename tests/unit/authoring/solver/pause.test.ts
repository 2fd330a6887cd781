import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { pauseGuest } from "../../../../src/authoring/solver/pause";
import { CLUSTERS } from "../../../../src/course/format/cluster-setup/registry";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A guest that is busy for two seconds before each skip, and then makes all that are waiting in one jump. */
function busyGuest(longestSkipSeconds?: number) {
    const booted = Date.now();
    const jumps: number[] = [];
    let waiting = 0;
    const jump = () => {
        if (waiting > 0) jumps.push(waiting);
        waiting = 0;
    };
    return {
        jumps,
        longestSkipSeconds,
        uptime: () => Promise.resolve((Date.now() - booted) / 1_000 + jumps.reduce((sum, one) => sum + one, 0)),
        clock: {
            skipTime(milliseconds: number) {
                waiting += milliseconds / 1_000;
                setTimeout(jump, 2_000);
            },
        },
    };
}

test("a pause is one jump of the clock", async () => {
    const guest = busyGuest();
    await Promise.all([pauseGuest(guest, 600), vi.runAllTimersAsync()]);
    expect(guest.jumps).toEqual([600]);
});

test("with a longest skip, the whole pause passes and no jump is longer", async () => {
    const guest = busyGuest(10);
    await Promise.all([pauseGuest(guest, 600), vi.runAllTimersAsync()]);
    expect(Math.max(...guest.jumps)).toBeCloseTo(10);
    expect(await guest.uptime()).toBeGreaterThanOrEqual(600);
    expect(await guest.uptime()).toBeLessThan(620);
});

test.each(["swarm", "hosts"] as const)("a cluster of the kind %s runs for the whole pause", async kind => {
    const guest = busyGuest(CLUSTERS[kind].longestSkipSeconds);
    const began = Date.now();
    await Promise.all([pauseGuest(guest, 60), vi.runAllTimersAsync()]);
    expect(guest.jumps).toEqual([]);
    expect(Date.now() - began).toBeGreaterThanOrEqual(60_000);
});

test("without a clock to move, it waits", async () => {
    const began = Date.now();
    await Promise.all([pauseGuest({ ...busyGuest(), clock: undefined }, 600), vi.runAllTimersAsync()]);
    expect(Date.now() - began).toBe(600_000);
});

test("it ends when it is aborted", async () => {
    const stop = new AbortController();
    const paused = pauseGuest(busyGuest(10), 600, stop.signal);
    stop.abort(new Error("interrupted"));
    await expect(paused).rejects.toThrow("interrupted");
});
