/**
 * Keeps a class's marks when its courses change. The class stores an outline of every lesson, so that nothing has to be
 * pinned when it comes into use: at each change of a course, what is in use by then keeps its stored outline.
 */
import type { Classroom } from "../classroom";
import { setDecision } from "../data/copy-decisions";
import type { ClassDatabase } from "../data/database";
import { assignments } from "../data/settings";
import { examsOf } from "../exams/exam-list";
import { requestRuns } from "../projects/data/runs";
import { carriedDecisions } from "./carried-decisions";
import { lessonTarget, markingOf, nextOutline, outlineOf, type CourseOutline } from "./course-outline";
import { migrateOutline } from "../legacy/migrated-outline";
import { linkedTargets } from "./picked-targets";

/** The students who have work or an override in a lesson. */
export const studentsIn = (db: ClassDatabase, lesson: string): number[] =>
    db
        .all<{ student: number }>(
            "SELECT student FROM work WHERE lesson = ?1 UNION SELECT student FROM overrides WHERE lesson = ?1",
            lesson,
        )
        .map(({ student }) => student);

function targetsInUse(db: ClassDatabase): Set<string> {
    const begun = db.all<{ lesson: string }>("SELECT lesson FROM work UNION SELECT lesson FROM overrides");
    const lessons = [...begun, ...assignments(db)].map(({ lesson }) => lesson);
    lessons.push(...examsOf(db).flatMap(exam => exam.lessons));
    return new Set([...linkedTargets(db), ...lessons.map(lessonTarget)]);
}

const follow = (
    { db, catalog }: Classroom,
    before: CourseOutline,
    isAccepted: (target: string) => boolean = () => false,
): CourseOutline => nextOutline(before, catalog.currentLessons, targetsInUse(db), isAccepted);

function store(db: ClassDatabase, outline: CourseOutline): CourseOutline {
    db.run("UPDATE course_outline SET outline = ?1 WHERE outline IS NOT ?1", JSON.stringify(outline));
    return outline;
}

/** After the class's own courses are loaded, and before it serves a request. */
export async function loadOutline(room: Classroom): Promise<void> {
    const { db, catalog } = room;
    const stored = (): CourseOutline => {
        const { outline, isMigrated } = db.get<{ outline: string | null; isMigrated: number }>(
            "SELECT outline, is_migrated AS isMigrated FROM course_outline",
        )!;
        if (outline !== null) return JSON.parse(outline) as CourseOutline;
        const current = catalog.currentLessons;
        return isMigrated ? migrateOutline(db, current, targetsInUse(db)) : outlineOf(current);
    };
    catalog.markBy(await db.write(() => store(db, follow(room, stored()))));
}

/** For a course that has changed while the server runs. It takes effect at once, even if it cannot be saved. */
export async function followCourses(room: Classroom): Promise<void> {
    const { db, catalog } = room;
    catalog.markBy(follow(room, catalog.outline));
    await db.write(() => store(db, catalog.outline));
}

/** Carries the decisions on copies over, and has projects tested again. */
function followMarking(db: ClassDatabase, before: CourseOutline, after: CourseOutline): void {
    for (const next of after.lessons) {
        const pinned = before.lessons.find(({ id }) => id === next.id);
        if (!pinned || markingOf(pinned) === markingOf(next)) continue;
        requestRuns(db, next.id);
        for (const student of studentsIn(db, next.id))
            for (const [step, decision] of Object.entries(carriedDecisions(db, student, pinned, next)))
                setDecision(db, { student, lesson: next.id }, { version: next.version, step }, decision);
    }
}

/**
 * From now on, the accepted targets are marked by the current course, and the boards and the LMS get the new marks.
 * `alongside` runs in the same transaction.
 */
export async function acceptChanges(
    room: Classroom,
    isAccepted: (target: string) => boolean,
    alongside: () => void = () => undefined,
): Promise<void> {
    const { db, catalog } = room;
    await db.write(() => {
        alongside();
        followMarking(db, catalog.outline, store(db, follow(room, catalog.outline, isAccepted)));
    });
    // computed again, since a course may have changed during the write
    catalog.markBy(follow(room, catalog.outline, isAccepted));
    room.classes.verification?.readProjects(room);
    room.feeds.dropAll(); // boards reconnect, and get the lessons anew
    for (const { id: lesson } of catalog.lessons.filter(({ id }) => isAccepted(lessonTarget(id))))
        for (const student of studentsIn(db, lesson)) room.publishResult({ student, lesson });
}
