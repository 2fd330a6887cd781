import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { renameWithRetry } from "../../../../src/shared/node/rename-with-retry";

const rename = vi.hoisted(() => vi.fn());
vi.mock("node:fs/promises", () => ({ rename }));

beforeEach(() => void vi.useFakeTimers());

afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
    rename.mockReset();
});

test.each([
    ["win32", "EPERM", 3, "renamed", 4],
    ["win32", "EPERM", Infinity, "EPERM", 240],
    ["win32", "ENOENT", 1, "ENOENT", 1],
    ["linux", "EPERM", 1, "EPERM", 1],
])("on %s, %s for %d attempts ends as %s", async (platform, code, failures, outcome, attempts) => {
    vi.stubGlobal("process", { ...process, platform });
    rename.mockImplementation(() =>
        rename.mock.calls.length > failures ? Promise.resolve() : Promise.reject(Object.assign(new Error(), { code })),
    );
    const ended = renameWithRetry("a.part", "a").then(
        () => "renamed",
        (thrown: NodeJS.ErrnoException) => thrown.code,
    );
    await vi.runAllTimersAsync();
    expect([await ended, rename.mock.calls.length]).toEqual([outcome, attempts]);
});
