import { expect, onTestFinished, test, vi } from "vitest";
import { solve } from "../../../../../src/cli/commands/solve";
import { applyThrottle, throttleMachines } from "../../../../../src/machine/emulator/node/throttle";

test.each([
    [1, []],
    [1.5, [5, 0, 1, 1_000]],
    [4, [30, 0, 6, 1_000]],
])("throttled by %s, a thread pauses in proportion to its work", (factor, expected) => {
    vi.useFakeTimers();
    onTestFinished(() => {
        vi.useRealTimers();
        throttleMachines(1);
    });
    let active = 500;
    const pauses: number[] = [];
    throttleMachines(factor);
    applyThrottle({
        active: () => active,
        block(duration) {
            pauses.push(duration);
            active += duration;
        },
    });
    for (const work of [10, 0, 2, 20_000]) {
        active += work;
        vi.advanceTimersToNextTimer();
    }
    expect(pauses).toEqual(expected);
});

test.each(["0", "0.5", "11", "fast", "2 --native", "2 --record", "2 --sandboxes docker"])(
    "solve refuses --throttle %s",
    async words => {
        await expect(solve.run(["--throttle", ...words.split(" ")])).rejects.toThrow(/--throttle (takes|does not go)/);
    },
);

test("a fraction is a factor too", async () => {
    await expect(solve.run(["--throttle", "1.5", "--native"])).rejects.toThrow("--throttle does not go with --native");
});
