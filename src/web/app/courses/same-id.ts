/** Work is stored under a course's id, so a file with a known id needs the student's decision: an update, or another course? */
import { copyId, inCourse } from "../../../course/format/lesson-address";
import type { ProgressStore } from "../../../shared/storage/stores";
import type { SameIdQuestion } from "../../ui/course-pages/same-id-question";
import type { Unpacked } from "./unpack";

/**
 * undefined if nothing would be replaced or inherited. `titles`: of the imported copies of this id. Progress is looked up
 * too, because it outlasts a course's removal and comes back with a backup.
 */
export async function sameIdQuestion(
    { id, title, lessons }: Unpacked,
    titles: ReadonlyMap<string, string>,
    progress: Pick<ProgressStore, "load">,
): Promise<SameIdQuestion | undefined> {
    const hasProgress = async (course: string): Promise<boolean> =>
        (await Promise.all(lessons.map(lesson => progress.load(inCourse(course, lesson))))).some(
            record => record !== undefined,
        );
    const earlier: SameIdQuestion["earlier"] = [];
    let separate: string | undefined;
    // past the first free id, since a later copy may outlast the one before it
    for (let number = 1, unseen = titles.size; separate === undefined || unseen > 0; number++) {
        const copy = copyId(id, number);
        if (titles.has(copy)) unseen--;
        if (titles.has(copy) || (await hasProgress(copy))) earlier.push({ id: copy, title: titles.get(copy) });
        else separate ??= copy;
    }
    return earlier.length > 0 ? { title, earlier, separate } : undefined;
}
