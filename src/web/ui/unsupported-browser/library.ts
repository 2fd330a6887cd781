import type { Lesson } from "../../../course/format/lesson";
import type { CourseIndex, LessonName } from "../../../course/format/packaging/packed-course";

/** The lessons that a site has. Ids are those within the page; what fails rejects with a `DrydockError`. */
export interface Library {
    courses(): Promise<CourseIndex[]>;
    lesson(id: string): Promise<{ lesson: Lesson; previous: LessonName | undefined; next: LessonName | undefined }>;
    /** The address of a picture in a lesson's prose. */
    picture(id: string, path: string): string;
}
