/** Gathers what staff and the server's tests have found in one student's project or written answers. */
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import { assess } from "../../grades/marking/assess";
import { submittedEvidence, type Assessment, type Terms } from "../../grades/marking/assessment";
import type { Explanations } from "../../grades/marking/feedback";
import { countedIn, passKey, type Evidence } from "../../grades/marking/mark";
import { similarityFlags } from "../../grades/marking/similarity";
import type { CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { loadRecord } from "../data/progress";
import { revisionOf } from "../secrets";
import { commentsFor, handMarksOf, type MarkedWork, type StoredMark } from "./data/hand-marks";
import { regradesOf, type StoredRegrade } from "./data/regrades";
import { isTeamReleased, termsOf } from "./data/releases";
import { membersOf } from "./data/repositories";
import { runOf, similarTo } from "./data/runs";
import { adjustmentOf } from "./data/settings";
import { submissionOf, type Submission } from "./data/submissions";
import { alone, teamOf, type Team } from "./data/teams";

export interface AssessedWork extends Explanations {
    team: Team;
    terms: Terms;
    submission: Submission | undefined;
    /** undefined: a project without a submission. */
    marked: MarkedWork | undefined;
    /** By question id. */
    answers: Readonly<Record<string, string>>;
    /** What a mark of this step is for. */
    revisionOf(step: string): string;
    /** By step id, with those for earlier work. */
    marks: ReadonlyMap<string, StoredMark>;
    assessment: Assessment;
    isReleased: boolean;
    regrades: Record<string, StoredRegrade>;
}

function answersOf(db: ClassDatabase, student: number, lesson: CatalogLesson): Record<string, string> {
    const graded = loadRecord(db, { student, lesson: lesson.id });
    return graded ? countedIn(lesson, { versions: versionsOf(graded.record), verdicts: {} }).progress.answers : {};
}

/** Only a project has teams. */
export const teamIn = (db: ClassDatabase, student: number, { id: lesson, project }: CatalogLesson): Team =>
    project ? teamOf(db, { student, lesson }) : alone({ student, lesson });

export function assessedWork(db: ClassDatabase, student: number, lesson: CatalogLesson): AssessedWork {
    const key = { student, lesson: lesson.id };
    const team = teamIn(db, student, lesson);
    const [terms, isReleased] = [termsOf(db, team), isTeamReleased(db, team)];
    const submission = lesson.project && submissionOf(db, team);
    const run = submission && runOf(db, submission)?.run;
    const answers = lesson.project ? {} : answersOf(db, student, lesson);
    const marked = lesson.project
        ? submission && { ...key, student: null, repository: submission.repository }
        : { ...key, repository: null };
    const marks = marked ? handMarksOf(db, marked, submission?.commit ?? null) : new Map<string, StoredMark>();
    const revision = (step: string): string =>
        submission?.commit ??
        // changing an answer after its release must not reopen the mark
        (isReleased ? marks.get(step)?.revision : undefined) ??
        revisionOf(
            JSON.stringify(
                lesson.steps.find(({ id }) => id === step)?.written?.map(question => answers[question]) ?? [],
            ),
        );
    const assessed = assess(lesson, {
        revisionOf: revision,
        marks,
        reusable: step => commentsFor(db, lesson.id, step),
        run,
        submitted: submission && { at: submission.at, terms },
        adjustment: submission && adjustmentOf(db, key),
    });
    const regrades = Object.fromEntries(regradesOf(db, team));
    return {
        ...assessed,
        team,
        terms,
        submission,
        run,
        marked,
        answers,
        revisionOf: revision,
        marks,
        isReleased,
        regrades,
    };
}

/** In place of what the student's page has sent. */
export function projectEvidence(
    db: ClassDatabase,
    lesson: CatalogLesson,
    { terms: { due }, submission, run }: AssessedWork,
): Pick<Evidence<number>, "versions" | "verdicts" | "received" | "flags" | "due"> {
    if (!submission) return { versions: [], verdicts: {}, received: {}, flags: [], due };
    const steps = lesson.steps.map(({ id }) => id);
    const others = similarTo(db, submission.repository).flatMap(other => membersOf(db, other));
    return {
        ...submittedEvidence(lesson, run, submission.at),
        received: Object.fromEntries(steps.map(step => [passKey(lesson.version, step), submission.at])),
        flags: run ? similarityFlags(lesson, others, runOf(db, submission)?.hasReference) : [],
        due,
    };
}
