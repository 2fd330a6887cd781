import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { KeepTimes } from "../../../../../src/web/app/checkpoints/save-times";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Keeps at once; `at` has the seconds at which that was. `busy`: until which second the machine computes. */
function times(works = true, busy = 0) {
    const began = Date.now();
    const now = () => (Date.now() - began) / 1_000;
    const at: number[] = [];
    const made: KeepTimes = new KeepTimes(
        async () => {
            at.push(now());
            made.begin()(works);
            return works;
        },
        async () => now() < busy,
    );
    return { times: made, at };
}

test("soon after the first work, then with a pause between two points", async () => {
    const { times: made, at } = times();
    expect(made.unkept).toBe(false);
    made.worked();
    expect(made.unkept).toBe(true);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(at).toEqual([3]);
    expect(made.unkept).toBe(false);
    made.worked();
    await vi.advanceTimersByTimeAsync(600_000);
    expect(at).toEqual([3, 48]);
});

test("a command that is running has time to end", async () => {
    const { times: made, at } = times();
    made.worked(true);
    await vi.advanceTimersByTimeAsync(10_000);
    made.worked();
    await vi.advanceTimersByTimeAsync(600_000);
    made.worked(true);
    await vi.advanceTimersByTimeAsync(600_000);
    expect(at).toEqual([13, 630]);
});

test("a command that computes is not kept halfway, unless it goes on for minutes", async () => {
    const { times: short, at } = times(true, 30);
    short.worked(true);
    await vi.advanceTimersByTimeAsync(100_000);
    expect(at).toEqual([32]);
    const { times: long, at: atLast } = times(true, 1_000);
    long.worked(true);
    await vi.advanceTimersByTimeAsync(300_000);
    expect(atLast).toEqual([182]);
});

test("what was kept while it looked whether the machine is busy is not kept again", async () => {
    const keep = vi.fn(async () => true);
    const made = new KeepTimes(keep, () => new Promise(resolve => setTimeout(() => resolve(true), 1_000)));
    made.worked(true);
    await vi.advanceTimersByTimeAsync(20_500);
    made.begin()(true);
    await vi.advanceTimersByTimeAsync(600_000);
    expect(keep).not.toHaveBeenCalled();
});

test("the page is hidden while a command computes: kept at once", async () => {
    const { times: made, at } = times(true, 1_000);
    made.worked(true);
    made.now();
    await vi.advanceTimersByTimeAsync(0);
    expect(at).toEqual([0]);
});

test("work without a pause is kept every few minutes", async () => {
    const { times: made, at } = times();
    for (let second = 0; second < 400; second += 2) {
        made.worked();
        await vi.advanceTimersByTimeAsync(2_000);
    }
    expect(at).toEqual([180, 360]);
});

test("a clock that is set back a day changes nothing", async () => {
    const { times: made, at } = times();
    made.worked();
    await vi.advanceTimersByTimeAsync(5_000);
    const kept = at.length;
    vi.setSystemTime(Date.now() - 86_400_000);
    made.worked();
    await vi.advanceTimersByTimeAsync(60_000);
    expect([kept, at.length]).toEqual([1, 2]);
});

test("what could not be kept is still work, and is tried again", async () => {
    const { times: made, at } = times(false);
    made.worked();
    await vi.advanceTimersByTimeAsync(100_000);
    expect(at).toEqual([3, 48, 93]);
    expect(made.unkept).toBe(true);
});

test("at once when the page is hidden, if there is something to keep", async () => {
    const { times: made, at } = times();
    made.now();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(at).toEqual([]);
    made.worked();
    made.now();
    await vi.advanceTimersByTimeAsync(0);
    expect(at).toEqual([1]);
});

test("work done while a point is being made belongs to the next one", async () => {
    const { times: made } = times();
    made.worked();
    const done = made.begin();
    made.worked();
    done(true);
    expect(made.unkept).toBe(true);
});

test("typing at the prompt is saved, and does not postpone the save of earlier work", async () => {
    const { times: made, at } = times();
    made.typed(false);
    await vi.advanceTimersByTimeAsync(100_000);
    made.worked();
    made.typed(false);
    await vi.advanceTimersByTimeAsync(100_000);
    expect(at).toEqual([20, 103]);
});

test("a command that only looks takes back its own line, but no other work", async () => {
    const { times: made, at } = times(false);
    made.typed(false);
    made.looked();
    await vi.advanceTimersByTimeAsync(100_000);
    expect([made.unkept, at]).toEqual([false, []]);
    made.typed(true);
    made.typed(false);
    made.looked();
    expect(made.unkept).toBe(true);
    const failed = made.begin();
    made.typed(false);
    failed(false);
    made.looked();
    expect(made.unkept).toBe(true);
});
