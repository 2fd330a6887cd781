/** On a real ext4, made as the guest's is. */
// @debian e2fsprogs
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { Bytes } from "../../../../src/shared/bytes/bytes";
import { findProgram } from "../../../../src/shared/node/debian-packages";
import { Ext4 } from "../../../../src/image/store/disk/ext4";
import type { Disk } from "../../../../src/image/store/disk/image-disk";
import { rangesOf, unusedChunks } from "../../../../src/hosting/site/image/left-out-layers";
import { ChunkTable } from "../../../../src/machine/image/chunk-table";
import { LeftOut } from "../../../../src/machine/image/left-out";

const CHUNK = 64 << 10;
const [STORE, RECORDS] = ["var/lib/docker/overlay2", "var/lib/docker/image/overlay2/layerdb/sha256"];
const files = new Map<string, Buffer>([
    // mke2fs leaves holes for zeros; this many need an extent tree
    [
        "usr/bin/dockerd",
        Buffer.concat(Array.from({ length: 9 }, () => [randomBytes(20_000), Buffer.alloc(20_000)]).flat()),
    ],
]);
for (const layer of ["python", "gcc"]) {
    files.set(`${RECORDS}/chain-${layer}/diff`, Buffer.from(`sha256:${layer}`));
    files.set(`${RECORDS}/chain-${layer}/cache-id`, Buffer.from(`cache-${layer}`));
    files.set(`${STORE}/cache-${layer}/link`, Buffer.from(layer));
    for (let at = 0; at < 40; at++) files.set(`${STORE}/cache-${layer}/diff/lib/${at}/file`, randomBytes(30_000));
}
let image: Buffer;
const chunkOf = (bytes: Buffer, chunk: number): Buffer => bytes.subarray(chunk * CHUNK, (chunk + 1) * CHUNK);
const disk = (): Disk => ({
    table: new ChunkTable(new Uint8Array((image.length / CHUNK) * 16).fill(1), CHUNK),
    chunk: async number => chunkOf(image, number),
});

beforeAll(() => {
    const work = mkdtempSync(join(tmpdir(), "drydock-ext4-"));
    for (const [path, content] of files) {
        mkdirSync(dirname(join(work, "root", path)), { recursive: true });
        writeFileSync(join(work, "root", path), content);
    }
    const options = ["-q", "-F", "-t", "ext4", "-b", "4096", "-I", "256", "-O", "^has_journal,^metadata_csum"];
    execFileSync(findProgram("mke2fs") ?? "mke2fs", [...options, "-d", join(work, "root"), join(work, "disk"), "16M"]);
    image = readFileSync(join(work, "disk"));
    rmSync(work, { recursive: true });
});

test("without the chunks of another layer, every folder is whole, and only that layer's files differ", async () => {
    const { chunks, blocks } = await unusedChunks(disk(), new Set(["sha256:python"]));
    expect(chunks.length * CHUNK).toBeGreaterThan(40 * 30_000 * 0.8);
    const leftOut = new LeftOut({ ranges: rangesOf(chunks) }, CHUNK, async () => blocks as Bytes);
    const seen = Buffer.from(image);
    for (const chunk of chunks) chunkOf(seen, chunk).set(await leftOut.substitute(chunk));
    const fs = (await Ext4.open(async (offset, length) => seen.subarray(offset, offset + length)))!;
    const changed: string[] = [];
    for (const [path, content] of files) {
        const found = await fs.content((await fs.find(path))!);
        expect(found.length).toBe(content.length);
        if (found.equals(content)) continue;
        expect(path).toContain("cache-gcc/diff/");
        changed.push(found.toString());
    }
    expect(changed.length).toBeGreaterThan(30);
    expect(changed.filter(text => !text.includes("This site leaves this file out"))).toEqual([]);
});

test("nothing is left out if the site has every layer, nor a chunk that is pinned", async () => {
    expect((await unusedChunks(disk(), new Set(["sha256:python", "sha256:gcc"]))).chunks).toEqual([]);
    const [first, ...rest] = (await unusedChunks(disk(), new Set())).chunks;
    expect((await unusedChunks(disk(), new Set(), new Set([first!]))).chunks).toEqual(rest);
});
