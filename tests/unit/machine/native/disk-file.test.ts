import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { deflate } from "../../../../src/machine/image/deflate";
import type { ImageManifest } from "../../../../src/machine/image/image";
import { diskOf } from "../../../../src/machine/native/disk-file";

test("a site's disk is unpacked without the chunks that it leaves out, and never used for the whole disk", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-disk-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "table"), Buffer.alloc(16, 1));
    writeFileSync(join(folder, "blocks"), await deflate(new Uint8Array()));
    const base = { snapshot: { raw: { sha256: "b" } }, emulator: { wasm: { sha256: "c" } } };
    const unpack = (more: object) => {
        const disk = { bytes: 4096, chunkBytes: 4096, table: { path: "table", sha256: "a" }, ...more };
        return diskOf({ folder, manifest: { ...base, disk } as unknown as ImageManifest }, folder);
    };
    const partial = await unpack({ leftOut: { ranges: [[0, 1]], blocks: { path: "blocks" } } });
    expect(readFileSync(partial, "utf8")).toMatch(/^This site leaves this file out/);
    await expect(unpack({})).rejects.toMatchObject({ code: "ENOENT" });
});
