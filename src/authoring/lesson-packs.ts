import { checkKinds } from "../course/checks/registry";
import { packs, packsOfImages } from "../image/builder/packs/list";
import type { Lesson } from "../course/format/lesson";
import { parseCourse } from "../course/format/parse/parse";
import { indexesUsedBy } from "../course/format/requirements/uses-packages";
import type { CourseFolder } from "./course-folder";

/** The packs beyond the core that a lesson needs. */
export function packsOfLesson(lesson: Lesson): string[] {
    const indexes = indexesUsedBy(lesson);
    const ofPackages = packs.filter(({ index }) => index !== undefined && indexes.includes(index));
    return [...packsOfImages(lesson.requires.images), ...ofPackages.map(pack => pack.name)];
}

/** In the course's order. */
export const lessonsOf = ({ files }: Pick<CourseFolder, "files">): Lesson[] =>
    parseCourse(files, checkKinds).course.parts.flatMap(part => part.lessons);
