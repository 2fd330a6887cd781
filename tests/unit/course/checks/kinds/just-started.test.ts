/** The engine calls a container "running" for a while after its program has ended. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { check, type FakeContainer } from "../fakes";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** `noticed`: milliseconds until the engine knows that the program has ended; undefined if it goes on. */
async function checkAtStart(noticed?: number) {
    const web: FakeContainer = { name: "web", pid: 42, startedAt: new Date().toISOString() };
    if (noticed !== undefined) setTimeout(() => Object.assign(web, { state: "exited", exitCode: 3 }), noticed);
    const exec = vi.fn(() => ({ code: noticed === undefined ? 0 : 1 }));
    const result = check("container", { name: "web", state: "running" }, { containers: [web], exec });
    await vi.advanceTimersByTimeAsync(6_000);
    return { result: await result, exec };
}

test.each([500, 1_200, 4_000])(
    "a program that fails at once does not pass if the engine needs %i ms",
    async noticed => {
        expect((await checkAtStart(noticed)).result).toMatchObject({ status: "fail", code: "container.exited" });
    },
);

test("a program that goes on passes after one question to the kernel", async () => {
    const { result, exec } = await checkAtStart();
    expect(result).toMatchObject({ status: "pass" });
    expect(exec.mock.calls).toEqual([[["test", "-e", "/proc/42/exe"]]]);
});
