import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { isBusy } from "../../../src/machine/busy";
import type { MachineStatistics } from "../../../src/machine/machine";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
    ["a server that waits", 5_000_000, false],
    ["a build", 80_000_000, true],
])("%s", async (_, aSecond, expected) => {
    const statistics = async () => ({ instructions: (performance.now() / 1000) * aSecond }) as MachineStatistics;
    const busy = isBusy({ statistics });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await busy).toBe(expected);
});
