import { expect, test } from "vitest";
import { deferred } from "../../../../src/shared/async/deferred";
import { inParallel } from "../../../../src/shared/async/parallel";

test("no more than the width at a time, results in the items' order", async () => {
    let running = 0;
    let most = 0;
    const doubled = await inParallel(2, [5, 1, 4, 2, 3], async item => {
        most = Math.max(most, ++running);
        for (let turn = 0; turn < item; turn++) await Promise.resolve();
        running--;
        return item * 2;
    });
    expect(doubled).toEqual([10, 2, 8, 4, 6]);
    expect(most).toBe(2);
});

test("after a rejection nothing more starts", async () => {
    const started: number[] = [];
    const hold = deferred<void>();
    const all = inParallel(2, [1, 2, 3, 4], async item => {
        started.push(item);
        if (item === 1) throw new Error("broken");
        await hold.promise;
    });
    await expect(all).rejects.toThrow("broken");
    hold.resolve();
    await Promise.resolve();
    expect(started).toEqual([1, 2]);
});

test("nothing to do", async () => expect(await inParallel(3, [], () => Promise.resolve(1))).toEqual([]));
