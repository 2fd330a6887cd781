import { expect, test } from "vitest";
import { recompress } from "../../../../../src/authoring/prebuilt/recompress";
import { PAGE_BYTES } from "../../../../../src/machine/emulator/saved-state";
import { exportFiles, importFiles } from "../../../../../src/machine/emulator/checkpoints/exported";
import { packPages, ZSTD_PART_PAGES } from "../../../../../src/machine/emulator/checkpoints/page-pack";
import { seal } from "../../../../../src/machine/emulator/checkpoints/sealed";
import { readPack } from "../../../../../src/machine/emulator/checkpoints/stored-pages";

const zeros = (pages: number) => new Uint8Array(pages * PAGE_BYTES);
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
