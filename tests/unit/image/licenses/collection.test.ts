import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { collect, noteMissing, openCollection, type Source } from "../../../../src/image/licenses/sources/collection";
import { fetchNpm } from "../../../../src/image/licenses/sources/registries";

let folder: string;
let out: string;
beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "drydock-sources-"));
    await openCollection((out = join(folder, "out")));
});
afterEach(() => rmSync(folder, { recursive: true }));

const source = (name: string): Source => ({
    folder: `debian/${name}`,
    fetch: async into => writeFileSync(join(into, "source.tar"), name),
});
const run = (...sources: Source[]) => collect(out, sources, () => undefined);

test("a second run fetches only what is missing or has changed", async () => {
    await run(source("a"), source("b"));
    writeFileSync(join(out, "debian/b/source.tar"), "damaged");
    expect(await run(source("a"), source("b"), source("c"))).toEqual({
        present: ["debian/a"],
        fetched: ["debian/b", "debian/c"],
        missing: [],
    });
    const line = (name: string) => `${createHash("sha256").update(name).digest("hex")}  debian/${name}/source.tar\n`;
    expect(readFileSync(join(out, "SHA256SUMS"), "utf8")).toBe(["a", "b", "c"].map(line).join(""));
});

test("a source that fails is named, the others are fetched, and its partial download is there for the next run", async () => {
    const failing: Source = {
        folder: "debian/a",
        async fetch(into) {
            writeFileSync(join(into, "begun"), "");
            throw new Error("the mirror is gone");
        },
    };
    const { fetched, missing } = await run(failing, source("b"));
    await noteMissing(out, missing);
    expect(fetched).toEqual(["debian/b"]);
    expect(readFileSync(join(out, "MISSING.txt"), "utf8")).toBe("debian/a: the mirror is gone\n");
    await noteMissing(out, (await run(source("a"))).missing);
    expect(readdirSync(join(out, "debian/a"))).toEqual(["begun", "source.tar"]);
    expect(existsSync(join(out, "MISSING.txt"))).toBe(false);
});

test("a folder with other files is refused", async () => {
    await expect(openCollection(folder)).rejects.toMatchObject({ code: "sources.not-empty" });
    await openCollection(out);
});

test("a package with another hash than the recorded one is not collected", async () => {
    writeFileSync(join(folder, "a.tgz"), "a");
    const withHashOf = (content: string): Source => {
        const integrity = `sha512-${createHash("sha512").update(content).digest("base64")}`;
        const component = { kind: "npm", name: "a", version: "1", license: "MIT", integrity, path: "a.tgz" } as const;
        return { folder: "npm/a", fetch: into => fetchNpm(component, into, { image: folder, log: devNull }) };
    };
    expect((await run(withHashOf("b"))).missing).toEqual([
        { folder: "npm/a", why: "a.tgz does not have its recorded hash" },
    ]);
    expect((await run(withHashOf("a"))).fetched).toEqual(["npm/a"]);
});
