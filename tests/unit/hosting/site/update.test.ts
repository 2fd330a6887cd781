import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { planFiles } from "../../../../src/hosting/site/content";
import { filesBelow } from "../../../../src/hosting/site/files-below";
import { parseSiteFile } from "../../../../src/hosting/site/site-file";
import { SiteFolder } from "../../../../src/hosting/site/site-folder";
import { updateSite, type Updating } from "../../../../src/hosting/site/update";

type Files = Record<string, string>;

const FIRST: Files = {
    "index.html": "page 1",
    "assets/one.js": "1",
    "vm/image.json": "image 1",
    "vm/bases/one.json": "base 1",
    "vm/disk/shared": "both",
    "vm/disk/aa/one": "chunk 1",
    ".htaccess": "headers 1",
};
const SECOND: Files = {
    "index.html": "page 2",
    "assets/two.js": "2",
    "vm/image.json": "image 2",
    "vm/bases/two.json": "base 2",
    "vm/disk/shared": "both",
    "vm/disk/bb/two": "chunk 2",
    ".htaccess": "headers 2",
};

let out: string;
beforeEach(() => void (out = mkdtempSync(join(tmpdir(), "drydock-update-"))));
afterEach(() => rmSync(out, { recursive: true }));

async function update(files: Files, updating: Updating = {}, prepare?: (folder: SiteFolder) => void) {
    const folder = await SiteFolder.open(out);
    prepare?.(folder);
    try {
        const courses = Object.keys(files).flatMap(path => /^courses\/(.+)\/index\.json$/.exec(path)?.[1] ?? []);
        const about = { version: "1", image: "a", packs: ["core"], courses };
        const planned = await planFiles(new Map(Object.entries(files)));
        return await updateSite(folder, { about, files: planned, optional: [".htaccess"] }, updating);
    } finally {
        folder.close();
    }
}

/** Runs `step` before each file is put in place, which may throw as an interruption. */
const beforeEachRename = (step: (path: string) => void) => (folder: SiteFolder) => {
    const stage = folder.stage.bind(folder);
    vi.spyOn(folder, "stage").mockImplementation(async (path, content) => {
        const put = await stage(path, content);
        return () => (step(path), put());
    });
};

async function contents(): Promise<Files> {
    const files = [...(await filesBelow(out))].filter(([path]) => path !== "site.json");
    return Object.fromEntries(files.map(([path, { file }]) => [path, readFileSync(file, "utf8")]));
}

function put(path: string, text: string): void {
    mkdirSync(dirname(join(out, path)), { recursive: true });
    writeFileSync(join(out, path), text);
}

describe("an update", () => {
    const frozen = (course: string): Files => ({ [`courses/${course}/frozen/${"a".repeat(64)}.bin`]: "layer" });
    const STAYING: Files = { ...FIRST, "courses/kept/index.json": "list", "lessons/index.json": "list" };
    const WITHDRAWN: Files = {
        "courses/gone/index.json": "list",
        "courses/gone/week-1/lab.json": "lesson",
        ...frozen("gone"),
        "courses/kept/week-2/lab.json": "lesson",
        "courses/kept/week-1/lab/solution.pdf": "handout",
        "lessons/images/flask.json": "lesson",
    };

    test("deletes a removed course, lesson or handout at once, without a prune", async () => {
        await update({ ...STAYING, ...WITHDRAWN, ...frozen("kept") });
        put("courses/gone/notes.txt", "the owner's");
        const { site, pruned } = await update(STAYING);
        expect(await contents()).toEqual({ ...STAYING, ...frozen("kept"), "courses/gone/notes.txt": "the owner's" });
        expect([Object.keys(site.earlier), pruned.files]).toEqual([Object.keys(frozen("kept")), 6]);
    });

    test("deletes the removed courses that an earlier release kept", async () => {
        const { site } = await update({ ...STAYING, ...WITHDRAWN });
        for (const path of Object.keys(WITHDRAWN)) {
            site.earlier[path] = { ...site.files[path]!, since: new Date().toISOString() };
            delete site.files[path];
        }
        put("site.json", JSON.stringify(site));
        await update(STAYING, { pruneAfterDays: 30 });
        expect(await contents()).toEqual(STAYING);
    });

    test("copies only what has changed, and keeps what the earlier version needs", async () => {
        await update(FIRST);
        const { ino } = statSync(join(out, "vm/disk/shared"));
        const { written, earlier, site } = await update(SECOND);
        expect(await contents()).toEqual({ ...FIRST, ...SECOND });
        expect([written.files, earlier.files, statSync(join(out, "vm/disk/shared")).ino]).toEqual([6, 3, ino]);
        expect(parseSiteFile(readFileSync(join(out, "site.json"), "utf8"))).toEqual(site);
        expect(Object.keys(site.earlier).sort()).toEqual(["assets/one.js", "vm/bases/one.json", "vm/disk/aa/one"]);
    });

    test("switches after all copying: the image before the page, site.json last", async () => {
        await update(FIRST);
        const order: string[] = [];
        await update(
            SECOND,
            {},
            beforeEachRename(path => order.push(path)),
        );
        expect(order.slice(-4)).toEqual(["vm/bases/two.json", "vm/image.json", "index.html", "site.json"]);
    });

    test("repairs a damaged or missing file", async () => {
        await update(FIRST);
        put("vm/disk/shared", "BOTH");
        rmSync(join(out, "assets/one.js"));
        expect((await update(FIRST)).written.files).toBe(2);
        expect(await contents()).toEqual(FIRST);
    });

    test.each([1, 2, 3, 4, 5, 6, 7, 8])("that stops at step %i leaves a whole site, and nothing behind", async at => {
        await update(FIRST);
        let steps = 0;
        const stop = beforeEachRename(() => {
            if (++steps >= at) throw new Error("interrupted");
        });
        await expect(update(SECOND, {}, stop)).rejects.toThrow("interrupted");
        const left = await contents();
        expect(left["assets/one.js"]).toBe("1");
        if (left["index.html"] === "page 2") expect(left).toMatchObject(SECOND);
        if (left["vm/image.json"] === "image 2") expect(left["vm/disk/bb/two"]).toBe("chunk 2");
        await update(FIRST, { pruneAfterDays: 0 });
        expect(await contents()).toEqual(FIRST);
    });

    test("continues a first run that was interrupted", async () => {
        const stop = beforeEachRename(path => {
            if (path === "index.html") throw new Error("interrupted");
        });
        await expect(update(FIRST, {}, stop)).rejects.toThrow("interrupted");
        expect((await update(FIRST)).written.files).toBe(1);
        expect(await contents()).toEqual(FIRST);
    });

    test.runIf(process.platform === "linux")("is refused while another is under way", async () => {
        const other = await SiteFolder.open(out);
        await expect(update(FIRST).finally(other.close)).rejects.toMatchObject({ code: "site.busy" });
    });
});

describe("pruning", () => {
    test("deletes what has been out of use for long enough, with its folders", async () => {
        const day = (number: number) => new Date(2030, 0, number);
        await update(FIRST, { now: day(1) });
        await update(SECOND, { now: day(10) });
        expect((await update(SECOND, { now: day(16), pruneAfterDays: 7 })).pruned.files).toBe(0);
        expect(await update(SECOND, { now: day(18), pruneAfterDays: 7 })).toMatchObject({
            pruned: { files: 3 },
            earlier: { files: 0 },
        });
        expect(await contents()).toEqual(SECOND);
        expect(existsSync(join(out, "vm/disk/aa"))).toBe(false);
    });

    test("spares files that somebody has added or changed", async () => {
        await update(FIRST);
        const theirs = { "assets/notes.txt": "mine", "vm/disk/aa/one": "changed" };
        for (const [path, text] of Object.entries(theirs)) put(path, text);
        await update(SECOND, { pruneAfterDays: 0 });
        expect(await contents()).toEqual({ ...SECOND, ...theirs });
    });
});

describe("other people's files", () => {
    test.each([
        ["thesis.tex", "mine", "site.foreign-files"],
        ["site.json", '{ "title": "My blog" }', "site.damaged"],
        ["site.json", '{ "format": 2 }', "site.newer"],
        [".drydock-staging/journal.json", '{ "format": 1, "paths": ["../outside"] }', "site.damaged"],
    ])("%s with %s: %s, and nothing is changed", async (path, text, code) => {
        put(path, text);
        await expect(update(FIRST, { pruneAfterDays: 0 })).rejects.toMatchObject({ code });
        expect([[...(await filesBelow(out)).keys()], readFileSync(join(out, path), "utf8")]).toEqual([[path], text]);
    });

    test("a new repository for a static host counts as empty", async () => {
        const theirs = { ".git/HEAD": "ref", CNAME: "docker.example.edu" };
        for (const [path, text] of Object.entries(theirs)) put(path, text);
        await update(FIRST);
        expect(await contents()).toEqual({ ...FIRST, ...theirs });
    });

    test("one in the place of a new file stops the update", async () => {
        await update(FIRST);
        put("assets/two.js", "mine");
        await expect(update(SECOND)).rejects.toMatchObject({ code: "site.foreign-files" });
        expect(await contents()).toEqual({ ...FIRST, "assets/two.js": "mine" });
    });

    test("an edited header file stays, in every later run: it may ask for a password", async () => {
        await update(FIRST);
        put(".htaccess", "Require valid-user");
        for (const files of [SECOND, FIRST])
            expect((await update(files, { pruneAfterDays: 0 })).leftAlone).toEqual([".htaccess"]);
        expect(await contents()).toEqual({ ...FIRST, ".htaccess": "Require valid-user" });
    });
});
