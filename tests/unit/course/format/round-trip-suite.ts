/** Lessons of Drydock's own course, packed or published and then read again. */
import { expect, test } from "vitest";
import { checkKinds } from "../../../../src/course/checks/registry";
import type { FileContent } from "../../../../src/course/format/file-tree";
import { lessonPath } from "../../../../src/course/format/lesson-address";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { unpackLesson } from "../../../../src/course/format/packaging/unpack-lesson";
import { readPacked } from "../../../../src/course/format/packaging/packed-course";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { usesCompose } from "../../../../src/course/format/requirements/uses-compose";
import { usesFiles } from "../../../../src/course/format/requirements/uses-files";
import { indexesUsedBy } from "../../../../src/course/format/requirements/uses-packages";
import { shuffleChoices } from "../../../../src/course/format/shuffle-choices";
import { unsolved } from "./unsolved";

export function roundTripSuite(own: ReadonlyMap<string, FileContent>): void {
    test("each lesson unpacks to what the linter reads; a challenge, without its solution", () => {
        const { course } = parseCourse(own, checkKinds, { seed: "somebody" });
        const packed = packCourse(own, checkKinds);
        expect(packed.problems).toEqual([]);
        const lessons = course.parts.flatMap(part => part.lessons);
        expect(lessons.length).toBeGreaterThan(1);
        for (const lesson of lessons) {
            const stored = readPacked(JSON.parse(packed.files.get(lessonPath(lesson.id)) as string));
            const { steps, samples: _samples, ...rest } = shuffleChoices(lesson, "somebody");
            const isWithheld = lesson.challenge ?? lesson.project;
            expect(unpackLesson(stored, checkKinds, "somebody")).toEqual({
                ...rest,
                ...(lesson.project && { samples: [] }),
                steps: isWithheld ? steps.map(unsolved) : steps,
                ...(isWithheld && { solution: {}, withheld: expect.any(Object) }),
                ...(stored.terms && { terms: stored.terms }),
                ...(stored.translations && {
                    translations: { languages: stored.translations, variables: expect.any(Map) },
                }),
                language: "en",
                practice: lesson.drill === true,
            });
        }
        expect(packed.start.first).toBe(lessons[0]!.id);
    });

    test("with solutions withheld, the lessons lose nothing else", () => {
        const files = new Map(own);
        files.set("lessons/course.yaml", "id: lab\ntitle: Lab\nsummary: What it is.\nwithholdSolutions: true\n");
        const { publication } = packCourse(files, checkKinds);
        expect(publication.unused).toEqual(["lessons/README.md"]);
        const lessonsIn = (from: Map<string, FileContent>) =>
            parseCourse(from, checkKinds, { seed: "another" }).course.parts.flatMap(part => part.lessons);
        expect(lessonsIn(publication.files)).toEqual(
            lessonsIn(files).map(lesson => ({
                ...lesson,
                ...(lesson.project && { samples: [] }),
                withheld: {
                    files: usesFiles(lesson),
                    compose: usesCompose(lesson),
                    indexes: indexesUsedBy(lesson),
                    ...(lesson.project && {
                        hiddenItems: lesson.steps.flatMap(({ id, points, hiddenItem }) =>
                            hiddenItem ? { id, points } : [],
                        ),
                    }),
                },
                solution: {},
                steps: lesson.steps.map(unsolved),
            })),
        );
    });
}
