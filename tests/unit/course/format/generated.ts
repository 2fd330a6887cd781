/** A course of any length, made from the small lesson: parts of eight lessons, each building on the one before it. */
import type { FileContent } from "../../../../src/course/format/file-tree";
import { course as small } from "./fixture";

const SMALL = "lessons/02-images/01-small/";
const LESSONS_IN_PART = 8;

const twoDigits = (number: number): string => String(number).padStart(2, "0");

export const generatedId = (index: number): string => `part-${Math.floor(index / LESSONS_IN_PART)}/lesson-${index}`;

/** As `parseCourse` takes it, with a course.yaml of the id "generated". */
export function generatedCourse(count: number): Map<string, FileContent> {
    const files = new Map<string, FileContent>([
        ["lessons/course.yaml", "id: generated\ntitle: A generated course\nsummary: For tests of long courses.\n"],
    ]);
    for (let index = 0; index < count; index++) {
        const part = Math.floor(index / LESSONS_IN_PART);
        const folder = `lessons/${twoDigits(part + 1)}-part`;
        files.set(
            `${folder}/part.yaml`,
            `id: part-${part}\ntitle: Part ${part}\nsummary: What part ${part} teaches.\n`,
        );
        for (const [path, content] of small()) {
            if (!path.startsWith(SMALL)) continue;
            const name = path.slice(SMALL.length);
            const needs = index === 0 ? "" : `, lessons: [${generatedId(index - 1)}]`;
            const own =
                name === "lesson.md"
                    ? (content as string)
                          .replace(/^id: .*$/m, `id: ${generatedId(index)}`)
                          .replace(/^title: .*$/m, `title: Lesson ${index}`)
                          .replace(/^(requires: .*) \}$/m, `$1${needs} }`)
                          .replace("Welcome.", `Welcome to word${index}.`)
                    : content;
            files.set(`${folder}/${twoDigits(index % LESSONS_IN_PART)}-lesson/${name}`, own);
        }
    }
    return files;
}
