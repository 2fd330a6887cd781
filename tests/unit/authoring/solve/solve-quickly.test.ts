import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { lessonsFolder, readLessons } from "../../../../src/authoring/read-lessons";
import type { SolvedLesson } from "../../../../src/authoring/solve/solve-lesson";
import { isOwnCourse, solveQuickly } from "../../../../src/authoring/solve/solve-quickly";
import { onDisk } from "../on-disk";

/** `natively`: how the native attempt ends. The VM always passes. */
async function solved(course: string, natively: "passes" | "fails" | "throws", possible = true) {
    const attempts: string[] = [];
    const attempt = async (native: boolean): Promise<SolvedLesson> => {
        const ranIn = native ? "native" : "vm";
        attempts.push(ranIn);
        if (native && natively === "throws") throw new Error("no loop device");
        const passed = !native || natively === "passes";
        return { ranIn, passed, results: { message: passed ? null : "no limit" } } as SolvedLesson;
    };
    const { ranIn, nativeFailure } = await solveQuickly(course, attempt, () => undefined, possible);
    return { attempts, ranIn, nativeFailure };
}

test("Drydock's own course runs natively where that is possible", async () => {
    expect(await solved(lessonsFolder, "passes")).toEqual({ attempts: ["native"], ranIn: "native" });
    expect(await solved(lessonsFolder, "passes", false)).toEqual({ attempts: ["vm"], ranIn: "vm" });
});

test.each([
    ["fails", "no limit"],
    ["throws", "no loop device"],
] as const)("if that %s, the lesson is retried in the VM and the result says why", async (how, nativeFailure) => {
    expect(await solved(lessonsFolder, how)).toEqual({ attempts: ["native", "vm"], ranIn: "vm", nativeFailure });
});

test("another course never runs natively without --native", async () => {
    expect(await solved(onDisk("lessons"), "passes")).toEqual({ attempts: ["vm"], ranIn: "vm" });
});

test("links and .. do not make a course Drydock's own", async () => {
    const top = mkdtempSync(join(tmpdir(), "drydock-own-"));
    onTestFinished(() => rmSync(top, { recursive: true }));
    const [project, foreign] = [join(top, "project"), onDisk("lessons")];
    const lessons = join(project, "lessons");
    for (const folder of [lessons, join(project, "cloned"), join(top, "lessons")])
        mkdirSync(folder, { recursive: true });
    symlinkSync(foreign, join(lessons, "linked"));
    symlinkSync(project, join(top, "alias"));

    expect(isOwnCourse(lessons, project)).toBe(true);
    expect(isOwnCourse(join(top, "alias/lessons"), project)).toBe(true);
    for (const path of ["cloned", "lessons/linked", "lessons/../../lessons", "lessons/linked/../lessons"])
        expect(isOwnCourse(`${project}/${path}`, project), path).toBe(false);
    expect([...(await readLessons(lessons)).keys()]).toEqual([]);

    renameSync(lessons, join(project, "before"));
    symlinkSync(foreign, lessons);
    expect(isOwnCourse(lessons, project)).toBe(false);
});
