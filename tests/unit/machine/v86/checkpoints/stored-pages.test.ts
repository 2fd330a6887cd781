import { expect, test } from "vitest";
import { recompress } from "../../../../../src/authoring/prebuilt/recompress";
import { PAGE_BYTES } from "../../../../../src/machine/v86/image/saved-state";
import { deflate } from "../../../../../src/machine/image/deflate";
import { exportFiles, importFiles } from "../../../../../src/machine/v86/checkpoints/exported";
import { packPages, ZSTD_PART_PAGES } from "../../../../../src/machine/v86/checkpoints/page-pack";
import { seal } from "../../../../../src/machine/v86/checkpoints/sealed";
import { readPack } from "../../../../../src/machine/v86/checkpoints/stored-pages";
import { zstdCompressSync } from "../zstd-frame";

const zeros = (pages: number) => new Uint8Array(pages * PAGE_BYTES);
const frame = (pages: number) => new Uint8Array(zstdCompressSync(zeros(pages)));
const all = () => true;

test("a recompressed checkpoint is smaller, and has the same pages and other files", async () => {
    const pages = zeros(ZSTD_PART_PAGES + 3);
    for (let at = 0; at < pages.length; at += PAGE_BYTES) pages.set(Buffer.from(`page at ${at}`), at);
    const state = Uint8Array.of(1, 2, 3);
    const before = exportFiles([
        ["a.pages", await seal(await packPages([pages]))],
        ["a.state", state],
    ]);
    const after = await recompress(before);
    expect(after.size).toBeLessThan(before.size / 2);
    const [pack, ...others] = await importFiles(after);
    expect(others).toEqual([["a.state", state]]);
    const read = Buffer.alloc(pages.length);
    await readPack(...pack!, all, (first, part) => read.set(part, first * PAGE_BYTES));
    expect(read.equals(pages)).toBe(true);
});

test.each([
    ["a frame that is cut off", 2, frame(2).slice(0, 100)],
    ["a frame with fewer pages", 2, frame(1)],
    ["a frame with more pages", 2, frame(3)],
    ["a frame above the limit", ZSTD_PART_PAGES + 1, frame(ZSTD_PART_PAGES + 1)],
    ["Deflate with fewer pages", 2, await deflate(zeros(1))],
    ["no compressed data", 2, Uint8Array.of(255, 255)],
])("a pack whose part is %s is damaged", async (_what, pages, part) => {
    const pack = await seal(await packPages([zeros(pages)], () => Promise.resolve(part), pages));
    await expect(readPack("a.pages", pack, all, () => undefined)).rejects.toMatchObject({ code: "point.damaged" });
});
