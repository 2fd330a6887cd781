import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Rereading } from "../../../../src/shared/state/rereading";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each reading takes a second. `read`: what each one has seen of `value`. */
function slow() {
    const seen = { value: 0, read: [] as number[] };
    const rereading = new Rereading(async () => {
        const { value } = seen;
        await new Promise(resolve => setTimeout(resolve, 1_000));
        seen.read.push(value);
    });
    return { seen, rereading };
}

test("changes are read together, the earliest wish counts", async () => {
    const { seen, rereading } = slow();
    rereading.soon(5_000);
    rereading.soon(500);
    rereading.soon(2_000);
    await vi.advanceTimersByTimeAsync(1_500);
    expect(seen.read).toEqual([0]);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(seen.read).toEqual([0]);
});

test("while a reading is under way, all later changes wait for one more", async () => {
    const { seen, rereading } = slow();
    void rereading.now();
    await vi.advanceTimersByTimeAsync(100);
    seen.value = 1;
    const second = rereading.now();
    seen.value = 2;
    void rereading.now();
    rereading.soon(0);
    await vi.advanceTimersByTimeAsync(10_000);
    await second;
    expect(seen.read).toEqual([0, 2]);
});

test("nothing planned is read after the end", async () => {
    const { seen, rereading } = slow();
    rereading.soon(100);
    rereading.stop();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(seen.read).toEqual([]);
});
