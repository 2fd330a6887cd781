import { afterEach, expect, test, vi } from "vitest";
import { inspectDevice } from "../../../../../src/web/app/startup/device-probe";

afterEach(() => void vi.unstubAllGlobals());

/** A browser that reports `reported` bytes as free, and has `room`. */
function stubStorage(reported: number, room: number): Set<string> {
    const files = new Set<string>();
    const stream = {
        async truncate(bytes: number) {
            if (bytes > room) throw new DOMException("full", "QuotaExceededError");
        },
        abort: async () => undefined,
    };
    const folder = {
        getFileHandle: async (name: string) => files.add(name) && { createWritable: async () => stream },
        removeEntry: async (name: string) => void files.delete(name),
    };
    const estimate = async () => ({ usage: 1234, quota: 1234 + reported });
    vi.stubGlobal("navigator", { storage: { estimate, getDirectory: async () => folder } });
    return files;
}

test.each([
    ["a real quota", 3e8, 3e8, 3e8],
    ["Chrome's, on a nearly full disk", 10 * 2 ** 30, 13e7, 125e6],
    ["Chrome's, on a full disk", 10 * 2 ** 30, 0, 0],
    ["Chrome's, with enough room", 10 * 2 ** 30, 1e9, undefined],
])("the free storage is found with %s", async (_, reported, room, expected) => {
    const files = stubStorage(reported, room);
    expect((await inspectDevice([], undefined)).freeStorage).toBe(expected);
    expect([...files]).toEqual([]);
});
