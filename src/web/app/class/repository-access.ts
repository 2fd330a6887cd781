import type { Lesson } from "../../../course/format/lesson";
import { courseOf } from "../../../course/format/lesson-address";
import type { OpenedCourses } from "../courses/opened-courses";

/**
 * The id of the one repository that a lesson's guest may reach; undefined if there is none. An imported course can have
 * the id of one of the class's, and its setup runs without a click.
 */
export function repositoryOf(
    { id, project }: Pick<Lesson, "id" | "project">,
    opened: Pick<OpenedCourses, "hasServed">,
): string | undefined {
    const course = courseOf(id);
    return project && !(course !== undefined && opened.hasServed(course)) ? id : undefined;
}
