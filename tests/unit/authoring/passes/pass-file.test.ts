import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { passFile, readPasses, recordPass } from "../../../../src/authoring/passes/pass-file";

const pass = { ranIn: "vm", lesson: "1", runner: "2", guest: {}, packs: { core: "3" }, checks: { http: "4" } } as const;
const newFile = () => passFile(mkdtempSync(join(tmpdir(), "drydock-passes-")));

test("passes are kept by lesson, in the order of their ids; a lesson that fails loses its own", () => {
    const file = newFile();
    expect(readPasses(file)).toEqual({});
    recordPass(file, "b/two", pass);
    recordPass(file, "a/one", { ...pass, lesson: "5" });
    expect(Object.keys(readPasses(file))).toEqual(["a/one", "b/two"]);
    recordPass(file, "a/one", undefined);
    expect(readPasses(file)).toEqual({ "b/two": pass });
    expect(readFileSync(file, "utf8")).toMatch(/\}\n$/);
});

test("a broken file is told, with what to do", () => {
    const file = newFile();
    writeFileSync(file, "<<<<<<< HEAD\n");
    expect(() => readPasses(file)).toThrow(
        expect.objectContaining({ code: "passes.unreadable", advice: expect.stringContaining("delete it") as string }),
    );
});

test("the passes in a file of format 1 stay when another lesson is recorded", () => {
    const file = newFile();
    const earlier = { lesson: "1", engine: "2", images: { "busybox:latest": "3" }, checks: { http: "4" } };
    writeFileSync(file, JSON.stringify({ format: 1, lessons: { "a/old": earlier } }));
    recordPass(file, "b/new", pass);
    expect(readPasses(file)).toEqual({ "a/old": earlier, "b/new": pass });
});
