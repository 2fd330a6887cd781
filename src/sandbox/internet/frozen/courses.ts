/** Which of a site's frozen projects answer in a lesson. */
import { kept } from "../bundle-index";
import type { Bundle } from "../internet";
import { openFrozenCourse, type FrozenCourse } from "./files";

/**
 * `ids`: the courses that have frozen projects. `filesOf` gets a folder below the page. The result takes a lesson's id, and
 * loads each lockfile once.
 */
export function frozenCourses(
    ids: readonly string[],
    uses: (lesson: string, course: string) => boolean,
    filesOf: (folder: string) => Bundle,
): (lesson: string) => Promise<FrozenCourse[]> {
    const courses = ids.map(id => ({
        id,
        open: kept(() => openFrozenCourse(filesOf(`courses/${id}/`), `courses/${id}`)),
    }));
    return lesson => Promise.all(courses.filter(({ id }) => uses(lesson, id)).map(({ open }) => open()));
}
