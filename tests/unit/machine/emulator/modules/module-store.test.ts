import { createHash } from "node:crypto";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import {
    giveWay,
    listModules,
    readModule,
    storeModule,
} from "../../../../../src/machine/emulator/modules/module-store";

const entries = new Map<string, Uint8Array<ArrayBuffer>>();
let free: number;

const cache = {
    keys: async () => [...entries.keys()].map(url => new Request(url)),
    match: async (url: string) => (entries.has(url) ? new Response(entries.get(url)) : undefined),
    delete: async (key: Request | string) => entries.delete(new Request(key).url),
    async put(url: string, response: Response) {
        const bytes = new Uint8Array(await response.arrayBuffer());
        entries.delete(url);
        entries.set(url, bytes);
    },
};

beforeEach(() => {
    entries.clear();
    free = 1e10;
    vi.stubGlobal("location", new URL("https://course.test/"));
    vi.stubGlobal("caches", { open: async () => cache, delete: async () => entries.clear() });
    vi.stubGlobal("navigator", { storage: { estimate: async () => ({ quota: free + 5, usage: 5 }) } });
});
afterEach(() => void vi.unstubAllGlobals());

async function store(byte: number, bytes = 1) {
    const content = Uint8Array.of(byte);
    const module = { id: createHash("sha256").update(content).digest("hex"), bytes, triggers: ["a", "b"] };
    await storeModule(module, content);
    return module;
}

test("beyond 160 MB, the least recently used goes", async () => {
    const [first] = [await store(1, 60e6), await store(2, 60e6)];
    expect(await readModule(first)).toEqual(Uint8Array.of(1));
    await expect.poll(async () => (await listModules())[0]).toEqual(first);
    const third = await store(3, 60e6);
    expect(await listModules()).toEqual([third, first]);
    expect(entries.size).toBe(2);
});

test("all go when space is short, and no more is stored", async () => {
    await store(1);
    free = 100e6;
    expect(await giveWay()).toBe(false);
    expect(entries.size).toBe(0);
    await store(2);
    expect(entries.size).toBe(0);
});

test("a damaged one is deleted, and so is one of another CPU", async () => {
    const module = await store(1);
    for (const bytes of entries.values()) bytes[0] = 2;
    entries.set("https://course.test/another/id/1/a", Uint8Array.of(1));
    await expect(readModule(module)).rejects.toThrow("no longer stored");
    expect(await listModules()).toEqual([]);
    expect(entries.size).toBe(0);
});
