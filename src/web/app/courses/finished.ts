import { noProgress, readProgress } from "../../../course/runner/progress/progress";
import type { CourseIndex } from "../../../course/format/packaging/packed-course";
import type { ProgressStore, StoredProgress } from "../../../shared/storage/stores";

/**
 * The student's progress, by the lessons' ids. A lesson whose progress cannot be read
 * counts as not begun.
 */
export async function progressIn(course: CourseIndex, store: ProgressStore): Promise<Map<string, StoredProgress>> {
    const lessons = course.parts.flatMap(part => part.lessons);
    const kept = await Promise.allSettled(lessons.map(lesson => store.load(lesson.id)));
    return new Map(
        lessons.map((lesson, index) => {
            const found = kept[index]!;
            return [
                lesson.id,
                found.status === "rejected" ? noProgress(lesson) : readProgress(found.value, lesson).progress,
            ];
        }),
    );
}

/** Ids of the lessons in which every step has been passed. */
export async function finishedLessons(course: CourseIndex, store: ProgressStore): Promise<Set<string>> {
    const progress = await progressIn(course, store);
    const lessons = course.parts.flatMap(part => part.lessons);
    return new Set(
        lessons
            .filter(({ id, steps }) => steps.every(step => progress.get(id)?.passed[step.id]))
            .map(lesson => lesson.id),
    );
}
