import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import { packed, packFolder } from "../../../../../src/shared/node/file-serving/packed-files";

const script = `console.log("${"long ".repeat(1000)}");\n`;

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "drydock-packed-"))));
afterEach(() => rmSync(folder, { recursive: true }));

test("a folder's files get a compressed form beside them, where that is worth it", async () => {
    for (const name of ["app.js", "app.js.map", "state.zst", "picture.png"]) writeFileSync(join(folder, name), script);
    writeFileSync(join(folder, "short.js"), "1");
    await packFolder(folder, 5);
    expect(readdirSync(folder).filter(name => name.endsWith(".br"))).toEqual(["app.js.br"]);
    expect(brotliDecompressSync(readFileSync(join(folder, "app.js.br"))).toString()).toBe(script);
});

test("a compressed form that is there is used", async () => {
    writeFileSync(join(folder, "app.js"), script);
    writeFileSync(join(folder, "app.js.br"), brotliCompressSync("made before"));
    const path = join(folder, "app.js");
    expect(brotliDecompressSync(await packed(path, "1", "br")).toString()).toBe("made before");
    expect(gunzipSync(await packed(path, "1", "gzip")).toString()).toBe(script);
});

test("any other file is compressed when it is asked for, and again when it has changed", async () => {
    const path = join(folder, "app.js");
    writeFileSync(path, script);
    expect(brotliDecompressSync(await packed(path, "1", "br")).toString()).toBe(script);
    writeFileSync(path, "changed");
    expect(brotliDecompressSync(await packed(path, "2", "br")).toString()).toBe("changed");
    await expect(packed(join(folder, "missing.js"), "1", "br")).rejects.toThrow("ENOENT");
});
