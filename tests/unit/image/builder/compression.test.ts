import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { xz } from "@napi-rs/lzma";
import { describe, expect, test } from "vitest";
import { compressZstd, decompress } from "../../../../src/image/builder/formats/compression";
import { xzSize } from "../../../../src/image/builder/formats/xz-size";
import { contentOf, zipMember } from "../../../../src/image/builder/python/zip";

const MIB = 1 << 20;

/** xz stores such data in uncompressed chunks. */
const noise = (bytes: number): Buffer => createHash("shake256", { outputLength: bytes }).update("seed").digest();

describe.each<[string, (data: Buffer) => Promise<Buffer>]>([
    ["gzip", async data => gzipSync(data)],
    ["xz", data => xz.compress(data)],
    ["zstd", data => compressZstd(data, 1)],
])("%s", (_name, compress) => {
    const data = Buffer.alloc(MIB, "text");

    test("expands up to the limit and no further", async () => {
        const compressed = await compress(data);
        expect((await decompress(compressed, MIB)).equals(data)).toBe(true);
        await expect(decompress(compressed, MIB - 1)).rejects.toMatchObject({ code: "image.too-large" });
    });

    test("counts concatenated streams together", async () => {
        const twice = Buffer.concat([await compress(data), await compress(data)]);
        await expect(decompress(twice, MIB)).rejects.toMatchObject({ code: "image.too-large" });
    });

    test("rejects damaged data", async () => {
        await expect(decompress((await compress(data)).fill(0xff, 6))).rejects.toThrow();
    });
});

test.each([
    ["one byte", Buffer.from("x")],
    ["several compressed chunks", Buffer.alloc(5 * MIB + 3)],
    ["compressed and uncompressed chunks", Buffer.concat([noise(200_001), Buffer.alloc(MIB), noise(70_000)])],
])("the size of an .xz file with %s is known without decompressing it", async (_name, data) => {
    const file = await xz.compress(data);
    expect(xzSize(file)).toBe(data.length);
    expect(xzSize(Buffer.concat([file, Buffer.alloc(8), file]))).toBe(2 * data.length);
});

test("a zip's member expands only to its declared size", () => {
    const member = zipMember(Buffer.alloc(MIB));
    expect([contentOf(member).length, contentOf(zipMember(Buffer.alloc(0))).length]).toEqual([MIB, 0]);
    expect(() => contentOf({ ...member, size: 100 })).toThrow(RangeError);
});
