/** Which submissions to projects need a run of their tests. It follows from the database and the present conditions, so a restart loses no queue. */
import { untestable } from "../../grades/marking/assessment";
import { mustRun, type Conditions } from "../../grades/marking/runs";
import type { ProjectFiles } from "../../../course/project/submitted-files";
import { readSelection } from "../../../course/workspace/transfer/incoming";
import { isBeyondLimits } from "../../git/commit-files";
import { markingOf } from "../assignments/course-outline";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import type { WorkKey } from "../data/progress";
import { termsOf } from "../projects/data/releases";
import { membersOf, teamOfRepository } from "../projects/data/repositories";
import { isRunBarred, isRunRequested, runOf, saveRun, type Tested } from "../projects/data/runs";
import { submissionOf, type Submission } from "../projects/data/submissions";
import { teamOf } from "../projects/data/teams";
import type { ProjectConditions } from "./project-conditions";

export interface Untested {
    lesson: CatalogLesson;
    submission: Submission;
    /** Changes with the submission. */
    work: string;
    /** The due date has passed, so few pushes will follow. */
    isFinished: boolean;
}

/** A team's work is queued under its first member. */
export function untested(room: Classroom, key: WorkKey, conditions: Conditions | undefined): Untested | undefined {
    const { db, catalog } = room;
    const lesson = catalog.lesson(key.lesson);
    const team = lesson?.project && teamOf(db, key);
    const submission = team && team.members[0] === key.student && submissionOf(db, team);
    if (!submission || isRunBarred(db, submission)) return undefined;
    const stored = runOf(db, submission);
    const demand = {
        isRequested: isRunRequested(db, submission.repository),
        // a revised course changes no mark until it is accepted
        isSettled: markingOf(lesson) !== markingOf(catalog.current(key.lesson) ?? lesson),
    };
    if (!mustRun(stored && { ...stored.run, conditions: stored.conditions }, conditions, demand)) return undefined;
    return {
        lesson,
        submission,
        work: submission.commit,
        isFinished: (termsOf(db, team).due ?? Infinity) < room.now(),
    };
}

/** Saves and publishes what `test` finds. Rejects if the tests could not start. */
export async function testSubmission(
    room: Classroom,
    { lesson, submission }: Untested,
    test: (files: ProjectFiles) => Promise<Tested>,
    conditions: ProjectConditions,
    signal: AbortSignal,
): Promise<void> {
    const { db } = room;
    const tested = await room.repositories.filesOf(submission).then(
        async selection => test(await readSelection(selection)),
        (thrown: unknown): Tested => {
            // files beyond the limits are so every time
            if (!isBeyondLimits(thrown)) throw thrown;
            return {
                run: untestable(lesson, thrown.message),
                fingerprint: [],
                conditions: conditions.of(room, lesson.id),
            };
        },
    );
    const changed = await db.write(() => {
        signal.throwIfAborted();
        // the mark may have been released, or the submission replaced, during the run
        const team = teamOfRepository(db, submission.repository);
        const current = team && submissionOf(db, team);
        return current?.commit !== submission.commit || isRunBarred(db, current) ? [] : saveRun(db, current, tested);
    });
    conditions.set(room, lesson.id, tested.conditions);
    for (const student of changed.flatMap(repository => membersOf(db, repository)))
        room.publishResult({ student, lesson: lesson.id });
}
