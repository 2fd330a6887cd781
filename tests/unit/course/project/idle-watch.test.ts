import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { IdleWatch, type IdleProbe } from "../../../../src/course/project/idle-watch";
import { delay } from "../../../../src/shared/async/abort";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const idle: IdleProbe = async () => Infinity;
const busyUntil =
    (milliseconds: number): IdleProbe =>
    async () =>
        performance.now() < milliseconds ? 0 : Infinity;

test.each([
    { guest: "is idle", probe: idle, expected: true },
    { guest: "took long to start, and has been idle since", probe: busyUntil(30_000), expected: true },
    { guest: "became idle only just before the timeout", probe: busyUntil(50_000), expected: false },
    { guest: "is busy for half of the time", probe: async () => 250, expected: false },
    { guest: "stands still between its responses", probe: () => delay(10_000).then(idle), expected: false },
    { guest: "does not respond", probe: () => Promise.reject(new Error("lost")), expected: false },
    { guest: "waits for a download", probe: idle, isDownloading: true, expected: false },
])("a guest that $guest was idle for a timeout: $expected", async ({ probe, isDownloading = false, expected }) => {
    const ended = new AbortController();
    const watch = new IdleWatch(probe, () => isDownloading, ended.signal);
    await vi.advanceTimersByTimeAsync(60_000);
    ended.abort();
    expect(watch.wasIdle(30_000)).toBe(expected);
});
