import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makePass } from "../../../../src/authoring/passes/pass";
import { passFile, readPasses, recordPass } from "../../../../src/authoring/passes/pass-file";

const pass = makePass("a", { date: "2026-01-02", platform: "linux x64" }, 7, { "the lesson": "1" });
const inVm = { ranIn: "vm", pass } as const;
const newFile = () => passFile(mkdtempSync(join(tmpdir(), "drydock-passes-")));

test("passes are kept by lesson, in the order of their ids; a lesson that fails loses its own", () => {
    const file = newFile();
    expect(readPasses(file)).toEqual({});
    recordPass(file, "b/two", inVm);
    recordPass(file, "a/one", inVm);
    expect(Object.keys(readPasses(file))).toEqual(["a/one", "b/two"]);
    recordPass(file, "a/one", undefined);
    expect(readPasses(file)).toEqual({ "b/two": { vm: pass } });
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
    recordPass(file, "b/new", inVm);
    expect(readPasses(file)).toEqual({ "a/old": earlier, "b/new": { vm: pass } });
});

test("a native pass does not replace the one in the VM", () => {
    const file = newFile();
    recordPass(file, "a/one", inVm);
    recordPass(file, "a/one", { ranIn: "native", pass });
    expect(readPasses(file)).toEqual({ "a/one": { vm: pass, native: pass } });
});

test("a file of a newer format is refused and left as it is", () => {
    const file = newFile();
    const newer = JSON.stringify({ format: 4, lessons: {} });
    writeFileSync(file, newer);
    expect(() => recordPass(file, "a/one", inVm)).toThrow("a newer Drydock");
    expect(readFileSync(file, "utf8")).toBe(newer);
});
