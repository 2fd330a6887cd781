import { expect, onTestFinished, test, vi } from "vitest";
import { hideFreezes } from "../../../../../src/machine/emulator/worker/freezes";

test("the clock counts idle time and short stalls, but no freeze", () => {
    vi.useFakeTimers({ now: 0 });
    onTestFinished(() => void vi.useRealTimers());
    const clock = { now: () => Date.now() };
    const onThaw = vi.fn();
    hideFreezes(clock, onThaw);
    vi.advanceTimersByTime(100_000);
    vi.setSystemTime(120_000);
    expect(clock.now()).toBe(120_000);
    expect(onThaw).not.toHaveBeenCalled();

    vi.setSystemTime(3_600_000);
    expect(clock.now()).toBe(120_001);
    vi.advanceTimersByTime(10_000);
    expect(clock.now()).toBe(130_001);
    expect(onThaw).toHaveBeenCalledOnce();
});
