/** Gathers from a class's database what `markLesson` marks, and tells whose marks depend on a student's work. */
import { assessedWork, projectEvidence } from "./projects/assessed-work";
import { needsStaff } from "../grades/marking/assessment";
import { isExamLesson } from "../../course/format/lesson-address";
import { versionsOf } from "../../course/runner/progress/merge-progress";
import type { Override } from "../api/model";
import { findCopies } from "../grades/marking/copies";
import { countedIn, passKey, type Evidence } from "../grades/marking/mark";
import type { Outage } from "../grades/marking/lateness";
import type { CopyFlag } from "../hand-in/copy-flags";
import type { CatalogLesson } from "./catalog";
import { acceptedPasses } from "./data/accepted-passes";
import { decisionsOf } from "./data/copy-decisions";
import { countedPasses, countsUnverified } from "./data/counted-passes";
import type { ClassDatabase } from "./data/database";
import { dueOf } from "./data/due-dates";
import { outagesOf } from "./data/outages";
import { overridesOf } from "./data/overrides";
import { classmatesOf, foreignSources, loadSources, seedsOf, usersOf } from "./data/pass-sources";
import { lessonsOf, loadRecord, type WorkKey } from "./data/progress";
import { studentById, type Student } from "./data/students";
import { verdictsByVersion } from "./data/verdicts";

/** Milliseconds between a pass and its arrival, within which the student was evidently signed in when they made it. */
const WITNESSED_WITHIN = 5 * 60_000;

type Passes = Pick<Evidence<number>, "versions" | "verdicts" | "received">;

function flagsOf(db: ClassDatabase, student: Student, lesson: CatalogLesson, passes: Passes): CopyFlag<number>[] {
    const { progress, sources } = countedIn(lesson, passes);
    const passed = Object.keys(progress.passed);
    if (passed.length === 0) return [];
    const witnessed = passed.filter(id => {
        const [{ at }, { version, step }] = [progress.passed[id]!, sources[id]!];
        return at >= student.joinedAt && Math.abs(passes.received[passKey(version, step)]! - at) <= WITNESSED_WITHIN;
    });
    const work = {
        lesson,
        isExam: isExamLesson(lesson.id),
        seeds: seedsOf(db, student),
        sources: loadSources(db, student, lesson.id),
        passed,
        witnessed,
    };
    return findCopies(work, classmatesOf(db, student, lesson.id));
}

function outagesFor(db: ClassDatabase, { received, verdicts }: Passes): Outage[] {
    const times = Object.values(received);
    if (times.length === 0) return [];
    // a replay may have verified work that arrived after its pass
    return outagesOf(db, Math.min(...times), Object.keys(verdicts).length > 0 ? undefined : Math.max(...times));
}

/** Classmates appear by their numbers. */
export function evidenceOf(
    db: ClassDatabase,
    id: number,
    lesson: CatalogLesson,
): Evidence<number> & { overrides: Record<string, Override> } {
    const key = { student: id, lesson: lesson.id };
    const assessed = needsStaff(lesson) ? assessedWork(db, id, lesson) : undefined;
    const graded = lesson.project ? undefined : loadRecord(db, key);
    const passes = {
        versions: graded ? versionsOf(graded.record) : [],
        verdicts: graded ? verdictsByVersion(db, key) : {},
        received: graded?.received ?? {},
    };
    const student = graded && studentById(db, id);
    const flags = student ? flagsOf(db, student, lesson, passes) : [];
    const overrides = overridesOf(db, id).filter(one => one.lesson === lesson.id);
    return {
        ...passes,
        outages: outagesFor(db, passes),
        due: dueOf(db, key),
        overrides: Object.fromEntries(overrides.map(({ step, lesson: _, ...override }) => [step, override])),
        flags,
        decisions: graded || lesson.project ? decisionsOf(db, key, lesson.version) : {},
        isExam: isExamLesson(lesson.id),
        accepted: lesson.challenge ? acceptedPasses(db, key) : [],
        ...(lesson.challenge && {
            counted: countsUnverified(db) ? Object.keys(passes.received) : countedPasses(db, key),
        }),
        ...(assessed && { assessment: assessed.assessment }),
        ...(assessed && lesson.project && projectEvidence(db, lesson, assessed)),
    };
}

/**
 * The work whose flags may change when the student gets a new pass or recording in `lesson`. Without `lesson`: when they
 * join or are deleted.
 */
export function dependentWork(db: ClassDatabase, student: Student, lesson?: string): WorkKey[] {
    const foreign = foreignSources(db, student.id);
    const related = new Set(lesson === undefined ? usersOf(db, student.seed) : []);
    for (const id of lesson === undefined ? lessonsOf(db, student.id) : [lesson]) {
        const classmates = classmatesOf(db, student, id);
        for (const { other } of classmates.withEqualTimes()) related.add(other);
        for (const { seed } of foreign.filter(source => source.lesson === id))
            for (const other of [...classmates.ownersOf(seed), ...classmates.usersOf(seed, "class")])
                related.add(other);
    }
    if (lesson === undefined)
        return [...related].flatMap(id => lessonsOf(db, id).map(one => ({ student: id, lesson: one })));
    // who has copied from whom also decides the flags on work from other browsers, in any lesson
    return [...related, ...(related.size > 0 ? [student.id] : [])].flatMap(id => {
        const moved = new Set(foreignSources(db, id).map(source => source.lesson));
        return lessonsOf(db, id).flatMap(one => (one === lesson || moved.has(one) ? { student: id, lesson: one } : []));
    });
}
