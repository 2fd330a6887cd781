import { expect, vi } from "vitest";
import { ownCourse } from "../../../../src/authoring/course-folder";
import { lessonsOf } from "../../../../src/authoring/lesson-packs";
import type { SolvedLesson } from "../../../../src/authoring/solve/solve-lesson";
import { solve } from "../../../../src/cli/commands/solve";
import type { Lesson } from "../../../../src/course/format/lesson";
import { lessonFolders } from "../../../../src/course/format/read/lesson-folders";

/** The lessons of a part whose ids match. A test that names the part's folder becomes stale when a lesson in it changes. */
export async function lessonsIn(part: string, ids = /./): Promise<Lesson[]> {
    const course = await ownCourse();
    const folders = lessonFolders(course.files);
    return lessonsOf(course).filter(({ id }) => folders.get(id)!.startsWith(`${part}/`) && ids.test(id));
}

/** The report of `solve --json`. */
export async function solved(argv: string[]): Promise<SolvedLesson[]> {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    try {
        await solve.run([...argv, "--runs", "1", "--json"]);
        return (JSON.parse(String(log.mock.lastCall![0])) as { lessons: SolvedLesson[] }).lessons;
    } finally {
        log.mockRestore();
    }
}

/** By their solutions and by their text. */
export async function expectPasses(lessons: readonly Lesson[], flags: string[]): Promise<void> {
    const ids = lessons.map(({ id }) => id);
    expect(ids).not.toEqual([]);
    const report = await solved([...ids, ...flags, "--prose"]);
    expect(report).toMatchObject(ids.map(lesson => ({ lesson, passed: true, ranIn: "sandbox", lostMachines: 0 })));
}
