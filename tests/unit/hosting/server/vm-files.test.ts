/** What the server has below /vm/ and /packs/. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { startServer, type RunningServer } from "../../../../src/hosting/server/server";
import { findVmFile } from "../../../../src/hosting/server/vm-files";
import { baseIdOf } from "../../../../src/machine/image/base";
import { baseWith, manifest } from "../../machine/emulator/fake-manifest";

const folder = mkdtempSync(join(tmpdir(), "drydock-vm-files-"));
const plain = manifest();
const earlier = { ...plain, id: "0ld", snapshot: { ...plain.snapshot, raw: { bytes: 1, sha256: "e".repeat(64) } } };
const byContent = ["files/0123456789abcdef-state.zst", "disk/ab/abcd.zst", "internet/hub/blobs/sha256/abcd"];
const byName = [
    "internet/hub/catalogue.json",
    "internet/node/index.json",
    "internet/debian/dists/trixie/InRelease",
    "internet/debian/pool/jq_1.7_i386.deb",
    "prepared/distributed-cap-0123456789abcdef.point",
];
const wanted: string[] = [];
let current = "new";
let server: RunningServer;

beforeAll(async () => {
    const files = {
        "new/image.json": { ...plain, id: "new" },
        "newer/image.json": { ...plain, id: "newer" },
        "old/image.json": { ...earlier, bareBase: baseWith("b") },
        "old/disk/ee/eeee.zst": "an earlier chunk",
        "old/prepared/gone.point": "an earlier checkpoint",
        ...Object.fromEntries([...byContent, ...byName].map(path => [`new/${path}`, path])),
    };
    for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), JSON.stringify(content));
    }
    server = await startServer({
        port: 0,
        host: "127.0.0.1",
        dist: folder,
        image: async () => join(folder, current),
        earlier: async () => [join(folder, "missing"), join(folder, "old")],
        packs: {
            status: async name => (name === "redis" ? { state: wanted.length > 0 ? "queued" : "idle" } : undefined),
            want: async name => void wanted.push(name),
        },
    });
});
afterAll(async () => {
    await server.close();
    rmSync(folder, { recursive: true });
});

const get = (path: string, init?: RequestInit) => fetch(new URL(path, server.url), init);
const idAt = async (path: string) => ((await (await get(path)).json()) as { id: string }).id;

test.each(byContent)("%s is immutable", async path => {
    expect((await get(`vm/${path}`)).headers.get("Cache-Control")).toContain("immutable");
});

test.each(["image.json", "bases/0ld.json", ...byName])("%s is revalidated", async path => {
    expect((await get(`vm/${path}`)).headers.get("Cache-Control")).toBe("no-cache");
});

test("an earlier base is found by its content or its image's id, with its files", async () => {
    expect(await idAt(`vm/bases/${baseIdOf(earlier)}.json`)).toBe("0ld");
    expect(await idAt("vm/bases/0ld.json")).toBe("0ld");
    expect(await idAt(`vm/bases/${baseIdOf(baseWith("b"))}.json`)).toBe("0ld");
    expect(await idAt(`vm/bases/${baseIdOf(plain)}.json`)).toBe("new");
    expect(await (await get("vm/disk/ee/eeee.zst")).json()).toBe("an earlier chunk");
});

test("a base that is gone is a 404, and an earlier image never answers for a fixed name", async () => {
    for (const path of ["vm/bases/abc.json", "vm/prepared/gone.point"]) expect((await get(path)).status).toBe(404);
});

test("only the page's own POST asks for a pack", async () => {
    const asking = { method: "POST", headers: { "X-Drydock": "1" } };
    expect(await (await get("packs/redis")).json()).toEqual({ state: "idle" });
    expect((await get("packs/redis", { method: "POST" })).status).toBe(403);
    expect((await get("packs/redis", { method: "DELETE" })).status).toBe(405);
    expect((await get("packs/other", asking)).status).toBe(404);
    expect(wanted).toEqual([]);
    expect(await (await get("packs/redis", asking)).json()).toEqual({ state: "queued" });
    expect(wanted).toEqual(["redis"]);
});

test("the server follows the current image", async () => {
    current = "newer";
    expect(await idAt("vm/image.json")).toBe("newer");
    current = "new";
});

test("simultaneous requests share one lookup of the current image, and a failed one is not kept", async () => {
    const image = vi.fn(async () => join(folder, "new")).mockRejectedValueOnce(new Error("no image yet"));
    const images = { image };
    await expect(findVmFile(images, "image.json")).rejects.toThrow("no image yet");
    expect(await Promise.all(byContent.map(path => findVmFile(images, path)))).not.toContain(undefined);
    expect(image).toHaveBeenCalledTimes(2);
});
