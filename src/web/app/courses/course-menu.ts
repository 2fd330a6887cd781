/** What the lesson menu shows: the index, and which lessons this student has finished. */
import { Store } from "../../../shared/state/store";
import { courseOf } from "../../../course/format/lesson-address";
import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import type { ProgressStore } from "../../../shared/storage/stores";
import type { CourseMenu } from "../../ui/workbench-options";
import { finishedLessons } from "./finished";
import type { Lessons } from "./lessons";

/** Loaded on request: fifty lessons must not slow down the start. `present`: the id of the lesson that is open. */
export function createCourseMenu(
    lessons: Pick<Lessons, "loadShownIndex">,
    progress: ProgressStore,
    present: () => string,
): CourseMenu {
    const finished = new Store<ReadonlySet<string>>(new Set());
    const index = new Store<CourseIndex | undefined>(undefined);
    let shown: string | undefined;
    return {
        index,
        finished,
        async load() {
            const course = courseOf(present());
            if (course !== shown) index.set(undefined); // it is of the course that the student has left
            shown = course;
            const loaded = await lessons.loadShownIndex(course);
            const done = await finishedLessons(loaded, progress);
            if (shown !== course) return;
            index.set(loaded);
            finished.set(done);
        },
    };
}
