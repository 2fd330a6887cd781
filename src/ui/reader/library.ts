import type { Lesson } from "../../lesson/lesson";
import type { CourseIndex, LessonName } from "../../lesson/packed";

/** The lessons that a site has. Ids are those within the page; what fails rejects with a `DrydockError`. */
export interface Library {
    courses(): Promise<CourseIndex[]>;
    lesson(id: string): Promise<{ lesson: Lesson; previous: LessonName | undefined; next: LessonName | undefined }>;
    /** The address of a picture in a lesson's prose. */
    picture(id: string, path: string): string;
}
