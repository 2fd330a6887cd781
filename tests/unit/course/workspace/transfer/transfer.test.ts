import { unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { add, planAddition, type Origin } from "../../../../../src/course/workspace/transfer/add-files";
import { select } from "../../../../../src/course/workspace/transfer/incoming";
import { readZip } from "../../../../../src/course/workspace/transfer/read-zip";
import { DOWNLOAD_LIMITS, writeZip } from "../../../../../src/course/workspace/transfer/write-zip";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT, type Listing } from "../../../../../src/course/workspace/workspace";
import { FakeGuestFiles } from "../fake-guest-files";
import { fileOf, overwritten, unix, withEntry, zipOf, type Contents } from "./zips";

const quiet = () => undefined;
const selected = async (zip: Uint8Array) => select((await readZip(fileOf(zip))).entries, "shop.zip");
const many = (count: number, name: (index: number) => string): Contents =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [name(index), ["", { level: 0 }]]));

async function open(files: Record<string, string> = {}, { machine = true } = {}) {
    const workspace = await createWorkspace({
        lesson: "playground",
        start: {},
        store: createMemoryStorage().workspace,
    });
    for (const [path, text] of Object.entries(files)) await workspace.write(path, text);
    const guest = new FakeGuestFiles();
    if (machine) await workspace.attach(guest);
    const bring = async (zip: Contents | Uint8Array, origin: Origin = { kind: "zip" }) => {
        const selection = await selected(zip instanceof Uint8Array ? zip : zipOf(zip));
        const addition = await planAddition(workspace, selection, origin);
        await add(workspace, addition, quiet);
        await workspace.idle();
        return { ...selection, ...addition };
    };
    const modes = async () =>
        Object.fromEntries((await workspace.list()).entries.map(({ path, mode }) => [path, mode.toString(8)]));
    return { workspace, guest, bring, modes };
}

describe("a zip", () => {
    test.each<[string, Contents]>([
        ["GitHub", { "shop-main/": "", "shop-main/.env": "A=1", "shop-main/www/": "", "shop-main/www/café": "hi" }],
        [
            "macOS",
            {
                "shop/.env": "A=1",
                "shop/.DS_Store": "x",
                "shop/www/cafe\u0301": "hi",
                "__MACOSX/": "",
                "__MACOSX/shop/._.env": "x",
            },
        ],
        ["PowerShell", { "shop\\.env": "A=1", "shop\\www\\café": "hi", "shop\\www\\Thumbs.db": "x" }],
        ["tar", { "./": "", "./.env": "A=1", "./www/café": "hi" }],
        ["a service that adds the root", { "/": "", ".env": "A=1", "www/café": "hi" }],
    ])("of %s gives the project", async (_, zip) => {
        const { guest, bring } = await open();
        await bring(zip);
        expect(guest.workspace).toEqual({ ".env": "A=1", "www/café": "hi" });
    });

    test("loses .git and dependencies, which count against no limit, and links", async () => {
        const { guest, bring } = await open();
        const added = await bring({
            ...many(COUNT_LIMIT + 1, index => `node_modules/${index}`),
            "node_modules/.bin/a": ["../a", unix(0o120777)],
            ".git/HEAD": "x",
            "src/venv": "a file",
            "src/current": ["/etc", unix(0o120777)],
        });
        expect(added).toMatchObject({ leftOut: [".git", "node_modules"], links: ["src/current"] });
        expect(guest.workspace).toEqual({ "src/venv": "a file" });
    });

    test.each<[string, Contents | Uint8Array, string]>([
        ["..", { "shop/../../x": "" }, "transfer.outside"],
        [".. with backslashes", { "..\\x": "" }, "transfer.outside"],
        ["an absolute path", { "/etc/x": "" }, "transfer.outside"],
        ["a drive", { "C:\\x": "" }, "transfer.outside"],
        ["a control character", { "a\nb": "" }, "transfer.bad-name"],
        ["a long name", { ["ü".repeat(128)]: "" }, "transfer.bad-name"],
        [
            "a name twice",
            overwritten(zipOf({ "@one": "1", "@two": "2" }), "@two", [64, 111, 110, 101]),
            "transfer.twice",
        ],
        ["a file that is a folder too", { a: "", "a/b": "" }, "transfer.twice"],
        ["too many files", many(COUNT_LIMIT + 1, String), "transfer.too-many"],
        ["too many folders", many(COUNT_LIMIT + 1, index => `${index}/`), "transfer.too-many"],
        [
            "too much",
            withEntry(zipOf({ a: "" }), entry => entry.setUint32(24, TOTAL_LIMIT + 1, true)),
            "transfer.too-large",
        ],
        [
            "a damaged last file",
            overwritten(zipOf({ mine: "2", b: ["abc", { level: 0 }] }), "abc", [0]),
            "transfer.damaged",
        ],
    ])("with %s changes nothing", async (_, zip, code) => {
        const { guest, bring } = await open({ mine: "1" });
        await expect(bring(zip)).rejects.toMatchObject({ code });
        expect(guest.workspace).toEqual({ mine: "1" });
    });

    test("may have as many files as the limit says", async () => {
        expect((await selected(zipOf(many(COUNT_LIMIT, String)))).files).toHaveLength(COUNT_LIMIT);
    });
});

test.each<[string, Record<string, string>, string[]]>([
    ["is the project in an empty workspace", {}, ["a", "b", "c"]],
    ["is the project if most of its files are there", { a: "", b: "" }, ["a", "b", "c"]],
    ["stays a folder beside another project", { a: "" }, ["a", "shop/a", "shop/b", "shop/c"]],
])("a folder %s", async (_, before, after) => {
    const { guest, bring } = await open(before);
    await bring({ "shop/a": "", "shop/b": "", "shop/c": "" }, { kind: "folder" });
    expect(Object.keys(guest.workspace)).toEqual(after);
});

describe("what is in the way", () => {
    test("moves aside, each time to another folder; equal files stay", async () => {
        const { guest, bring } = await open({ same: "1", other: "1", file: "1", "folder/a": "1" });
        const added = await bring({ same: "1", other: "2", "file/a": "2", folder: "2" });
        expect(added.replaced).toEqual(["file", "other", "folder"]);
        await bring({ other: "3" });
        expect(guest.workspace).toEqual({
            same: "1",
            other: "3",
            "file/a": "2",
            folder: "2",
            ".replaced/1/other": "1",
            ".replaced/1/file": "1",
            ".replaced/1/folder/a": "1",
            ".replaced/2/other": "2",
        });
    });

    test("passes its executable bit on, unless the zip has modes", async () => {
        const { bring, modes } = await open();
        await bring({ a: ["1", unix(0o100755)], b: ["1", unix(0o100755)] });
        await bring({ a: "2", b: ["1", unix(0o100644)] });
        expect(await modes()).toMatchObject({ a: "755", b: "644" });
    });

    test("is not written through if it is a link", async () => {
        const { guest, bring } = await open();
        guest.links.add("/workspace/data");
        await expect(bring({ a: "", "data/b": "" })).rejects.toMatchObject({ code: "transfer.link-in-the-way" });
        expect(guest.workspace).toEqual({});
    });
});

describe("before the machine runs", () => {
    test.each([
        ["a fresh machine", false],
        ["one that resumes", true],
    ])("executable bits and empty folders wait for %s", async (_, resumes) => {
        const { workspace, guest, bring, modes } = await open({}, { machine: false });
        if (resumes) (await workspace.attach(guest))();
        await bring({ tool: ["x", unix(0o100755)], text: "x", "empty/": "" });
        expect(await modes()).toEqual({ tool: "755", text: "644", empty: "755" });
        await workspace.attach(guest);
        expect(await modes()).toEqual({ tool: "755", text: "644", empty: "755" });
    });

    test.each<[string, Contents]>([
        ["a file that the browser does not store", { a: "2", big: new Uint8Array(FILE_LIMIT + 1) }],
        ["a file in place of a folder, of which the machine may have more", { a: "2", data: "2" }],
    ])("%s is refused", async (_, zip) => {
        const { workspace, bring } = await open({ a: "1", "data/b": "1" }, { machine: false });
        await expect(bring(zip)).rejects.toMatchObject({ code: "transfer.needs-machine" });
        expect([...workspace.contents().keys()]).toEqual(["a", "data/b"]);
    });
});

test("a restarted machine has what chmod made executable, also after a rename", async () => {
    const { workspace, guest, modes } = await open({ tool: "x" });
    guest.modes.set("/workspace/tool", 0o755);
    guest.change("/workspace/tool", "x");
    await workspace.idle();
    await workspace.rename("tool", "renamed");
    await workspace.attach(new FakeGuestFiles());
    expect(await modes()).toEqual({ renamed: "755" });
});

describe("the download", () => {
    test("comes back the same, with what only the machine has", async () => {
        const binary = Uint8Array.from({ length: FILE_LIMIT + 1 }, (_, index) => (index * index) >> 7);
        const first = await open();
        await first.bring({
            "p/app/tool": [binary, unix(0o100755)],
            "p/app/.env": "A=1\r\n",
            "p/app/größe": "",
            "p/app/empty/": "",
        });
        const { file } = await writeZip(await first.workspace.list(), quiet);
        const second = await open();
        await second.bring(new Uint8Array(await file.arrayBuffer()));
        expect(await second.modes()).toEqual({
            app: "755",
            "app/tool": "755",
            "app/.env": "644",
            "app/größe": "644",
            "app/empty": "755",
        });
        expect(second.guest.text("/workspace/app/.env")).toBe("A=1\r\n");
        expect(Buffer.compare(await second.workspace.read("app/tool"), binary)).toBe(0);
    });

    test("has .git, and names what it lacks", async () => {
        const { workspace, guest } = await open({ ".git/HEAD": "x", "node_modules/a/b": "x", gone: "x" });
        guest.links.add("/workspace/current").add("/workspace/node_modules/link");
        const listing = await workspace.list();
        guest.change("/workspace/gone", undefined);
        const zip = await writeZip(listing, quiet);
        expect(zip).toMatchObject({ files: 1, leftOut: ["node_modules"], skipped: ["current", "gone"] });
        const names = Object.keys(unzipSync(new Uint8Array(await zip.file.arrayBuffer())));
        expect(names).toEqual(["workspace/", "workspace/.git/", "workspace/.git/HEAD"]);
    });

    test.each([
        [0, 0, "transfer.empty"],
        [DOWNLOAD_LIMITS.entries + 1, 0, "transfer.too-many"],
        [1, DOWNLOAD_LIMITS.bytes + 1, "transfer.too-large"],
    ])("of %i files of %i bytes is refused", async (length, size, code) => {
        const entries = Array.from({ length }, (_, at) => ({
            path: `${at}`,
            kind: "file" as const,
            size,
            mode: 0o644,
        }));
        const listing: Listing = { fromGuest: true, entries, read: async () => new Uint8Array() };
        await expect(writeZip(listing, quiet)).rejects.toMatchObject({ code });
    });
});
