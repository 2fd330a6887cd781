/** The `lint` suite checks the lessons in each run, but lets notes pass, and takes the images from the built VM image. */
// @module-tag slow
import { expect, test } from "vitest";
import { formatProblems, lintCourse } from "../../../src/authoring/lint/lint";
import { readLessons } from "../../../src/authoring/read-lessons";
import { lintedKinds } from "../../../src/course/checks/reference/remarks";
import { checkKinds } from "../../../src/course/checks/registry";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { lessonFolders } from "../../../src/course/format/read/lesson-folders";
import { nameOf, offeredImages } from "../../../src/image/builder/stages/container-images";
import { COURSE, part, write } from "../../unit/authoring/remix-files";

test("the course's lessons have no problems and no notes", async () => {
    const { course: parsed, problems } = lintCourse(
        await readLessons(),
        lintedKinds,
        offeredImages
            .flatMap(image => [image.ref, ...(image.tags ?? []).map(tag => `${nameOf(image)}:${tag}`)])
            .map(ref => ({ ref, architecture: "amd64" })),
    );
    expect(formatProblems(problems)).toBe("");
    expect(parsed.parts.flatMap(part => part.lessons).length).toBeGreaterThan(0);
}, 120_000);

/** What the linter rightly says of such a course. */
const EXPECTED_NOTES = ["lesson.long-cheat-sheet", "lesson.missing-prerequisite"];

test("every second lesson, drill and project of Drydock's course works without the others, in reverse", async () => {
    const all = [...lessonFolders(await readLessons()).keys()];
    for (const half of [0, 1]) {
        const ids = all.filter((_, index) => index % 2 === half).reverse();
        const files = await readLessons(
            write({ "course.yaml": COURSE, "remix.yaml": "from: drydock", "01-a/part.yaml": part("a", ids) }),
        );
        const { course, problems } = parseCourse(files, checkKinds);
        expect(problems.filter(({ code, note }) => !(note && EXPECTED_NOTES.includes(code)))).toEqual([]);
        expect(course.parts[0]!.lessons.map(({ id }) => id)).toEqual(ids);
    }
}, 120_000);
