/** One lesson of a draft, parsed and linted with only the lessons that it refers to: a large course would take seconds. */
import { lintedKinds } from "../../../course/checks/reference/remarks";
import { checkKinds } from "../../../course/checks/registry";
import { underRules } from "../../../course/format/course-rules";
import type { Lesson, Problem } from "../../../course/format/lesson";
import { inCourse } from "../../../course/format/lesson-address";
import { parseDocument } from "../../../course/format/markdown/document";
import { parseCourse } from "../../../course/format/parse/parse";
import type { CourseFiles } from "../../../course/format/read/course-files";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { lintCourse, type BundledImage } from "../../lint/lint";
import { stepTexts } from "../../lint/skeletons";
import { FIRST_SEED } from "../../solver/students/seeds";
import { LessonEdit } from "./lesson-edit";
import { courseFilesOf, lessonsIn } from "./outline";

/** With its id within the page. undefined if its mistakes leave no lesson. Unlike a published one, it may have no steps. */
export function readLesson(files: DraftFiles, folder: string, seed = FIRST_SEED): Lesson | undefined {
    const padded = withOneStep(files, folder);
    const { course, folders, glossary } = parseCourse(around(padded ?? files, folder), checkKinds, { seed });
    const lesson = course.parts.flatMap(part => part.lessons).find(({ id }) => folders.get(id) === `lessons/${folder}`);
    return (
        lesson && {
            ...(course.about ? underRules(lesson, course.about) : lesson),
            id: inCourse(course.about?.id ?? "draft", lesson.id),
            ...(glossary.terms.length > 0 && { terms: glossary.terms }),
            ...(padded && { steps: [] }),
        }
    );
}

/** Those of the lesson, and of the files outside all lessons. */
export function lessonProblems(files: DraftFiles, folder: string, bundled: readonly BundledImage[]): Problem[] {
    const { problems } = lintCourse(around(withOneStep(files, folder) ?? files, folder), lintedKinds, bundled);
    return problems.map(inDraft).filter(({ file }) => file.startsWith(`${folder}/`) || file.split("/").length < 3);
}

export const inDraft = (problem: Problem): Problem => ({ ...problem, file: problem.file.replace(/^lessons\//, "") });

/** Whether its author has yet to begin the first step. */
export function isEmptyLesson(files: DraftFiles, folder: string): boolean {
    const edit = new LessonEdit(files, folder);
    return parseDocument(edit.text("lesson.md")).steps.length === 0 && !/^[^#\s]/m.test(edit.text("checks.yaml"));
}

/** The parser takes no lesson without a step. undefined if this one has begun its first. */
function withOneStep(files: DraftFiles, folder: string): DraftFiles | undefined {
    if (!isEmptyLesson(files, folder)) return undefined;
    const edit = new LessonEdit(files, folder);
    edit.change("lesson.md", text => `${text}\n\n## First {#first}\n`);
    edit.put("checks.yaml", stepTexts("first", "First", undefined).checks);
    edit.put("solve.sh", "## step: first\ntrue\n");
    return edit.files;
}

function around(files: DraftFiles, folder: string): CourseFiles {
    const own = new LessonEdit(files, folder);
    const text = own.text("lesson.md") + own.text("checks.yaml");
    const lessons = lessonsIn(files);
    const needed = new Set(lessons.filter(({ id }) => text.includes(id)));
    // the loop also visits what it adds
    for (const { startsFrom } of needed) for (const other of lessons) if (other.id === startsFrom) needed.add(other);
    const folders = new Set([folder, ...[...needed].map(one => one.folder)]);
    return courseFilesOf(
        [...files].filter(([path]) => path.split("/").length < 3 || folders.has(path.split("/", 2).join("/"))),
    );
}
