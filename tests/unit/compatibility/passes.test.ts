import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { makePass } from "../../../src/authoring/passes/pass";
import { passFile, readPasses, recordPass } from "../../../src/authoring/passes/pass-file";
import { PassRecords } from "../../../src/authoring/passes/records";
import { playground } from "../../../src/course/format/playground/playground";
import { fixture, releasesWith } from "./releases";

test.each(releasesWith("passes.json"))("the passes of %s stay whole until their lesson is solved again", release => {
    const course = mkdtempSync(join(tmpdir(), "drydock-passes-"));
    onTestFinished(() => rmSync(course, { recursive: true }));
    const file = passFile(course);
    copyFileSync(fixture(release, "passes.json"), file);
    const { lessons } = JSON.parse(readFileSync(file, "utf8")) as { lessons: object };
    expect(readPasses(file)).toEqual(lessons);

    for (const id of Object.keys(lessons))
        expect(new PassRecords(() => ({})).standingOf({ lesson: { ...playground, id }, course }, "native")).toEqual({
            kind: "none",
            why: "its pass was recorded by an earlier Drydock",
        });

    const pass = makePass("images/flask vm", { date: "2026-01-02", platform: "linux x64" }, 1, {});
    recordPass(file, "images/flask", { ranIn: "vm", pass });
    expect(readPasses(file)).toEqual({ ...lessons, "images/flask": { vm: pass } });
});
