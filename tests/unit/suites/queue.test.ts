import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { runQueue, type Queued } from "../../suites/queue";

/** A queue with two slots whose jobs finish when the test says so. */
function start(jobs: Queued[], signal?: AbortSignal) {
    const running = new Map<string, (passed: boolean) => void>();
    const blocked: string[] = [];
    const done = runQueue(jobs, {
        slots: 2,
        signal,
        run: ({ name }) => new Promise(resolve => running.set(name, resolve)),
        onBlocked: ({ name }, prerequisite) => blocked.push(`${name} by ${prerequisite}`),
    });
    const finish = async (name: string, passed = true): Promise<string[]> => {
        running.get(name)!(passed);
        running.delete(name);
        await setImmediate();
        return [...running.keys()];
    };
    return { first: [...running.keys()], finish, blocked, done };
}

const job = (name: string, seconds: number, more: Partial<Queued> = {}): Queued => ({ name, seconds, ...more });

test("two jobs run at a time, the longest first, and a failure does not stop the rest", async () => {
    const queue = start([job("a", 1), job("b", 30), job("c", 20), job("d", 40)]);
    expect(queue.first).toEqual(["d", "b"]);
    expect(await queue.finish("b", false)).toEqual(["d", "c"]);
    expect(await queue.finish("d")).toEqual(["c", "a"]);
    await queue.finish("a");
    await queue.finish("c");
    await queue.done;
});

test("jobs that need no image run during the build, and the others after it", async () => {
    const after = ["setup"];
    const queue = start([job("vm", 90, { after }), job("unit", 50), job("lint", 5), job("setup", 1)]);
    expect(queue.first).toEqual(["setup", "unit"]);
    expect(await queue.finish("unit")).toEqual(["setup", "lint"]);
    expect(await queue.finish("lint")).toEqual(["setup"]);
    expect(await queue.finish("setup")).toEqual(["vm"]);
});

test("a failed prerequisite blocks every job that depends on it; one that is not queued is ignored", async () => {
    const queue = start([
        job("a", 1),
        job("b", 1, { after: ["a"] }),
        job("c", 1, { after: ["b"] }),
        job("d", 1, { after: ["absent"] }),
    ]);
    expect(await queue.finish("a", false)).toEqual(["d"]);
    await queue.finish("d");
    await queue.done;
    expect(queue.blocked).toEqual(["b by a", "c by b"]);
});

test("a job that runs alone shares the slots with no other", async () => {
    const queue = start([job("x", 99, { alone: true }), job("y", 9, { alone: true }), job("a", 2), job("b", 1)]);
    expect(queue.first).toEqual(["a", "b"]);
    expect(await queue.finish("a")).toEqual(["b"]);
    expect(await queue.finish("b")).toEqual(["x"]);
    expect(await queue.finish("x")).toEqual(["y"]);
});

test("no job starts after an interruption", async () => {
    const stop = new AbortController();
    const queue = start([job("a", 3), job("b", 2), job("c", 1)], stop.signal);
    stop.abort();
    expect(await queue.finish("a")).toEqual(["b"]);
    await queue.finish("b");
    await queue.done;
});
