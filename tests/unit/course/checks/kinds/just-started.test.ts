/** The engine calls a container "running" before its program has run, and for a while after it has exited. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { check, type FakeContainer } from "../fakes";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const stat = (state: string, ticks = 2) => ({
    stdout: `42 (my app) S) ${state} 40 42 42 0 -1 4194560 310 0 0 0 ${ticks / 2} ${ticks / 2} 0 0 20 0 1 0 5310\n`,
});
const GONE = { code: 1 };

/** `noticed`: milliseconds until the engine knows of an exit. `age`: of the container when the check begins. */
async function checkAtStart(
    process: { stdout?: string; code?: number },
    { noticed = undefined as number | undefined, age = 0 } = {},
) {
    const web: FakeContainer = { name: "web", pid: 42, startedAt: new Date(Date.now() - age).toISOString() };
    if (noticed !== undefined) setTimeout(() => Object.assign(web, { state: "exited", exitCode: 3 }), noticed);
    const exec = vi.fn(() => process);
    const result = check("container", { name: "web", state: "running" }, { containers: [web], exec });
    await vi.advanceTimersByTimeAsync(40_000);
    return { result: await result, exec };
}

test.each([
    ["is gone", GONE, { noticed: 500 }],
    ["is gone, and the engine is far behind", GONE, { noticed: 12_000 }],
    ["is gone after a slow `docker run`", GONE, { noticed: 500, age: 61_000 }],
    ["is gone, and the guest's clock is ahead", GONE, { noticed: 500, age: -2_000 }],
    ["is a zombie", stat("Z"), { noticed: 4_000 }],
    ["still waits for the CPU", stat("R"), { noticed: 4_000 }],
    ["still waits for the disk", stat("D"), { noticed: 4_000 }],
])("a program that fails at once does not pass if it %s", async (_, process, timing) => {
    expect((await checkAtStart(process, timing)).result).toMatchObject({ status: "fail", code: "container.exited" });
});

test.each([
    ["sleeps", stat("S")],
    ["has computed for a second", stat("R", 100)],
])("a program that %s passes after one question to the kernel", async (_, process) => {
    const { result, exec } = await checkAtStart(process);
    expect(result).toMatchObject({ status: "pass" });
    expect(exec.mock.calls).toEqual([[["cat", "/proc/42/stat"]]]);
});

test("a program that gets almost no CPU time passes in the end", async () => {
    expect((await checkAtStart(stat("R"))).result).toMatchObject({ status: "pass" });
});

test("an old container is not waited for", async () => {
    const { result, exec } = await checkAtStart(stat("R"), { age: 600_000 });
    expect(result).toMatchObject({ status: "pass" });
    expect(exec).not.toHaveBeenCalled();
});
