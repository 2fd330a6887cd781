/** A student's mark in one lesson or several, for an LMS and for an exam's results. */
import { isReleased } from "./projects/data/releases";
import { needsStaff } from "../grades/marking/assessment";
import { hadHelp } from "../../course/runner/scoring/help";
import { sumPoints } from "../../course/runner/scoring/score";
import { basisOf, type Basis } from "../grades/marking/basis";
import { countsAsPassed, markLesson, type LessonMark, type MarkRules } from "../grades/marking/mark";
import type { Classroom } from "./classroom";
import { failuresOf } from "./data/transcripts";
import { evidenceOf } from "./evidence";

export interface ClassMark {
    earned: number;
    possible: number;
    isBegun: boolean;
    /** A step that a replay has failed, or that is refused as a copy, is not complete. */
    isComplete: boolean;
    basis: Basis;
    /**
     * Why the mark must not be passed on yet; `earned` leaves the steps in question out. "copy": some of the work may be
     * a classmate's, and the instructor has not decided. "not-verified": a pass in an exam, or with
     * `verifiedOnly`, may yet count. "unmarked" and "unreleased": staff have yet to do that.
     */
    held: LessonMark["held"] | "unreleased";
    /** All its lessons are projects, which end with their release however many tests pass. */
    isFinal: boolean;
    /** When the last of the counted work was done, in milliseconds since 1970; null if no pass counts. */
    workedAt: number | null;
}

/** Lessons that the class does not have are left out. */
export function markOf(
    { db, catalog }: Classroom,
    student: number,
    ids: readonly string[],
    rules: MarkRules,
): ClassMark {
    const lessons = ids.flatMap(id => catalog.lesson(id) ?? []);
    const marks = lessons.map(lesson => markLesson(lesson, evidenceOf(db, student, lesson), rules));
    const steps = marks.flatMap(mark => mark.steps);
    const hasFailedCheck = lessons.some(({ id, steps }) => {
        const failures = failuresOf(db, { student, lesson: id });
        return steps.some(step => failures.has(step.id));
    });
    const isUnreleased = lessons.some(
        (lesson, at) =>
            needsStaff(lesson) &&
            marks[at]!.steps.some(({ marked, timing }) => (lesson.project ? timing : marked !== undefined)) &&
            !isReleased(db, { student, lesson: lesson.id }, lesson.project === true),
    );
    const times = steps.flatMap(({ timing, points }) => (timing && points > 0 ? timing.doneAt : []));
    return {
        earned: sumPoints(marks.map(({ points }) => points)),
        possible: sumPoints(marks.map(({ possible }) => possible)),
        isBegun: hasFailedCheck || steps.some(({ timing, override, help }) => timing ?? override ?? hadHelp(help)),
        isComplete: steps.every(countsAsPassed),
        basis: basisOf(steps),
        held:
            (["copy", "unmarked", "not-verified"] as const).find(why => marks.some(({ held }) => held === why)) ??
            (isUnreleased ? "unreleased" : null),
        isFinal: lessons.every(({ project }) => project),
        workedAt: times.length > 0 ? Math.max(...times) : null,
    };
}
