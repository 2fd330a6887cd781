import { expect, test } from "vitest";
import { PAGE_BYTES } from "../../../../../src/machine/emulator/saved-state";
import { deflate } from "../../../../../src/machine/image/deflate";
import { packPages, ZSTD_PART_PAGES } from "../../../../../src/machine/emulator/checkpoints/page-pack";
import { seal } from "../../../../../src/machine/emulator/checkpoints/sealed";
import { readPack } from "../../../../../src/machine/emulator/checkpoints/stored-pages";
import { zstdCompressSync } from "../zstd-frame";

const zeros = (pages: number) => new Uint8Array(pages * PAGE_BYTES);
const frame = (pages: number) => new Uint8Array(zstdCompressSync(zeros(pages)));
const all = () => true;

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
