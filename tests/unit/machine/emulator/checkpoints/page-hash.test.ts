import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import wabt from "wabt";
import { toHex } from "../../../../../src/shared/bytes/bytes";
import { PageHasher } from "../../../../../src/machine/emulator/checkpoints/page-hasher";
import { PAGE_HASH_MODULE } from "../../../../../src/machine/emulator/checkpoints/page-hash-module";

const pattern = () => new Uint8Array(4096).map((_, at) => (at * 31) ^ (at >> 5));
const hex = (hashes: Uint32Array) => toHex(new Uint8Array(hashes.buffer, hashes.byteOffset, hashes.byteLength));

test("the compiled module is that of page-hash.wat; if not, put the expected text into page-hash-module.ts", async () => {
    const source = new URL("../../../../../src/machine/emulator/checkpoints/page-hash.wat", import.meta.url);
    const module = (await wabt()).parseWat("page-hash.wat", await readFile(source, "utf8"), { simd: true });
    expect(PAGE_HASH_MODULE).toBe(Buffer.from(module.toBinary({}).buffer).toString("base64"));
});

test("hashes are those of xxhash's own XXH3_128bits", async () => {
    const hasher = await PageHasher.create();
    const hashes = hasher.hashBytes(Uint8Array.from([...new Uint8Array(4096), ...pattern()]));
    expect(hex(hashes)).toBe("ba89c648e16fd79395e47e9e4fdce83e" + "bc1268f72907f003af09951e77b56959");
});

test("pages in a memory of somebody else's, more than fit in one go", async () => {
    const pages = 5000;
    const memory = new WebAssembly.Memory({ initial: (pages / 16 + 1) | 0 });
    const hasher = await PageHasher.create(memory);
    for (const page of [0, 4091, 4999]) new Uint8Array(memory.buffer, page * 4096).set(pattern());
    const hashes = new Uint32Array(pages * 4);
    hasher.hashPages(0, pages, hashes);
    const found = Array.from({ length: pages }, (_, page) => page).filter(page => hashes[4 * page] !== hashes[4]);
    expect(found).toEqual([0, 4091, 4999]);
    expect(hex(hashes.subarray(4 * 4999))).toBe("bc1268f72907f003af09951e77b56959");
});
