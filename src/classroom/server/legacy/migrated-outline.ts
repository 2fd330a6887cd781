/** Reconstructs what a class of release 1.0.0 or earlier marked by, since those stored no outline. */
import type { StoredProgress } from "../../../shared/storage/stores";
import type { ClassDatabase } from "../data/database";
import { courseOf } from "../lti/data/course";
import {
    costOfHelp,
    lessonTarget,
    markingOf,
    maximumOf,
    outlineOf,
    type CatalogLesson,
    type CourseOutline,
} from "../assignments/course-outline";
import { pinTargets } from "../assignments/picked-targets";
import { releasedLessons } from "./released-course";

const recordsIn = (db: ClassDatabase, lesson: string): StoredProgress[] =>
    db
        .all<{ record: string }>("SELECT record FROM work WHERE lesson = ? AND record IS NOT NULL", lesson)
        .map(({ record }) => JSON.parse(record) as StoredProgress);

/** A record holds the steps and points of the lesson that the student's page had. */
const wasSavedIn = ({ version, points = {}, scoring }: StoredProgress, lesson: CatalogLesson): boolean =>
    version === lesson.version &&
    costOfHelp(scoring) === costOfHelp(lesson.scoring) &&
    Object.keys(points).length === lesson.steps.length &&
    lesson.steps.every(step => points[step.id] === step.points);

/** Whether students' work shows that the operator had edited this lesson of Drydock's before the upgrade. */
function wasEdited(db: ClassDatabase, released: CatalogLesson, current: CatalogLesson | undefined): boolean {
    if (!current || markingOf(current) === markingOf(released)) return false;
    const records = recordsIn(db, released.id);
    return records.some(one => wasSavedIn(one, current)) && !records.some(one => wasSavedIn(one, released));
}

const queuedMaximums = (db: ClassDatabase, target: string): number[] =>
    db
        .all<{ possible: number }>(
            "SELECT DISTINCT possible FROM lti_grades JOIN lti_links ON link = id WHERE target = ?",
            target,
        )
        .map(({ possible }) => possible);

/**
 * An upgrade changes only Drydock's own course, so all others are taken as they are now. `inUse`: the targets that the
 * class uses. Inside `ClassDatabase.write`.
 */
export function migrateOutline(
    db: ClassDatabase,
    current: readonly CatalogLesson[],
    inUse: ReadonlySet<string>,
): CourseOutline {
    const served = new Map(current.map(lesson => [lesson.id, lesson]));
    const released = releasedLessons();
    if (!released.some(({ id }) => served.has(id))) return outlineOf(current);

    const before = new Map(served);
    for (const lesson of released) if (!wasEdited(db, lesson, served.get(lesson.id))) before.set(lesson.id, lesson);
    const lessonsFor = (ids: readonly string[]): CatalogLesson[] => ids.map(id => before.get(id)!);
    const isUsed = (id: string): boolean => inUse.has(lessonTarget(id));

    const { parts } = outlineOf(current);
    for (const [part, ids] of Object.entries(outlineOf(released).parts)) {
        // A site may have left lessons out, or added its own. The maximum that the LMS got tells which it had.
        const now = parts[part] ?? [];
        const likeliest = [...new Set([...ids.filter(id => now.includes(id) || isUsed(id)), ...now.filter(isUsed)])];
        const maximums = queuedMaximums(db, part);
        const sent = [likeliest, ids, now].find(some => maximums.includes(maximumOf(lessonsFor(some))));
        parts[part] = sent ?? likeliest;
    }

    // Those releases learned of a link only at its first launch, so any of their lessons and parts may have one.
    if (courseOf(db)) {
        const { lessons, parts: all } = outlineOf(current);
        const isReleased = (id: string): boolean => released.some(lesson => lesson.id === id);
        const targets = [
            ...lessons.filter(({ id }) => isReleased(id)).map(({ id }) => lessonTarget(id)),
            ...Object.keys(all).filter(part => all[part]!.some(isReleased)),
        ];
        pinTargets(
            db,
            targets.map(id => ({ id })),
        );
    }
    const ids = new Set([...released.map(({ id }) => id), ...served.keys()]);
    return { lessons: lessonsFor([...ids]), parts };
}
