import { expect, test } from "vitest";
import { PointMaker } from "../../../../../src/machine/emulator/checkpoints/checkpoint-maker";
import { KIND, kindOf } from "../../../../../src/machine/emulator/checkpoints/source";
import { randomNumbers } from "../fake-image";

const PAGE = 4096;

test.each([
    ["few pages are stored, since loading it for them would take longer", 1, KIND.stored],
    ["many pages come from there", 2, KIND.disk],
])("of a chunk of the disk, %s", async (_, pages, kind) => {
    const memory = new WebAssembly.Memory({ initial: 1 });
    const maker = await PointMaker.create({ memory, at: 0, bytes: 16 * PAGE }, [], 8 * PAGE);
    const noise = randomNumbers(2);
    const chunk = new Uint8Array(8 * PAGE).map(() => noise() * 256);
    maker.noteDisk(0, chunk);
    new Uint8Array(memory.buffer).set(chunk.subarray(0, pages * PAGE), 3 * PAGE);
    const { sources, batches } = maker.takeMemory();
    expect([...sources.subarray(3, 3 + pages)].map(kindOf)).toEqual(Array(pages).fill(kind));
    expect(batches.map(batch => batch.pages)).toEqual(kind === KIND.stored ? [pages] : []);
});
