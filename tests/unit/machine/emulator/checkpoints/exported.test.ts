import { createHash, randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import {
    exportFiles,
    importFiles,
    readFiles,
    type NamedFile,
} from "../../../../../src/machine/emulator/checkpoints/exported";

const files = [5, 1_500_000, 0, 70_000].map((size): NamedFile => [`of-${size}`, new Uint8Array(randomBytes(size))]);
const hashes = (list: NamedFile[]) =>
    list.map(([name, bytes]) => [name, createHash("sha256").update(bytes).digest("hex")]);

test.each([999, 65_536, 9_000_000])("files are read from a stream in parts of %i bytes", async size => {
    const all = new Uint8Array(await exportFiles(files).arrayBuffer());
    const stream = new ReadableStream<Uint8Array>({
        start(controller) {
            for (let at = 0; at < all.length; at += size) controller.enqueue(all.subarray(at, at + size));
            controller.close();
        },
    });
    expect(hashes(await readFiles(stream))).toEqual(hashes(files));
});

test("a file that is cut off is not padded", async () => {
    const read = await importFiles(exportFiles(files).slice(0, -70_001));
    expect(read.map(([, bytes]) => bytes.length)).toEqual([5, 1_499_999, 0, 0]);
});

test("a size that no array can have is refused", async () => {
    const text = (await exportFiles([]).text()).replace("[]", '[["a",1e18]]');
    await expect(importFiles(new Blob([text]))).rejects.toMatchObject({ code: "point.not-a-point" });
});
