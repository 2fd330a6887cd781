/** Drydock's own course, read and parsed once for all test files of a process, because that takes seconds. */
import { beforeEach, vi } from "vitest";
import * as courseFolder from "../../../src/authoring/course-folder";
import { FIRST_SEED } from "../../../src/authoring/solver/students/seeds";
import { checkKinds } from "../../../src/course/checks/registry";
import type { Lesson } from "../../../src/course/format/lesson";
import * as parser from "../../../src/course/format/parse/parse";

const { parseCourse } = parser;
const own = await courseFolder.ownCourse();
let parsed: ReturnType<typeof parseCourse> | undefined;
let solved: Lesson[] | undefined;

/** Its lessons as `solve` gets them first. */
export const lessonsToSolve = (): readonly Lesson[] =>
    (solved ??= parseCourse(own.files, checkKinds, { seed: FIRST_SEED }).course.parts.flatMap(part => part.lessons));

/** Makes the code under test reuse it. For files whose tests change neither the course nor its parsed lessons. */
export function reuseOwnCourse(): void {
    beforeEach(() => {
        vi.spyOn(courseFolder, "ownCourse").mockResolvedValue(own);
        vi.spyOn(parser, "parseCourse").mockImplementation((files, kinds, options) =>
            files === own.files && kinds === checkKinds && !options
                ? (parsed ??= parseCourse(files, kinds))
                : parseCourse(files, kinds, options),
        );
    });
}

/** A copy of its files, with only the parts whose folders are named: "01-containers". */
export const ownParts = (...folders: string[]) =>
    new Map([...own.files].filter(([path]) => !/^lessons\/\d/.test(path) || folders.includes(path.split("/")[1]!)));
