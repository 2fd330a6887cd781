/** The course from disk, packed for the page. */
import { checkKinds } from "../course/checks/registry";
import { packCourse } from "../course/format/packaging/pack-course";
import type { CourseStart } from "../course/format/lesson-address";
import { readCourseFile } from "../course/format/parse/course-file";
import { refuseExam } from "./course-folder";
import { formatProblems } from "./lint/lint";
import { preparedName } from "./prebuilt/name";
import { readLessons } from "./read-lessons";

export interface PackedFolder {
    start: CourseStart;
    /** Address below the page → content. */
    files: Map<string, string | Uint8Array>;
    /** The course's mistakes as a person reads them; "" if there are none. */
    mistakes: string;
}

/** `folder`: a course; the project's own if left out. */
export async function packLessons(folder?: string): Promise<PackedFolder> {
    const read = await readLessons(folder);
    refuseExam({ shown: folder ?? "lessons", about: readCourseFile(read, []) });
    const { start, files, problems } = packCourse(read, checkKinds, preparedName);
    return { start, files, mistakes: formatProblems(problems) };
}
