/** Gathers what staff and the server's tests have found in one student's project or written answers. */
import type { RubricRun } from "../../../course/project/results";
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { Comment } from "../../api/feedback";
import { submittedEvidence, type Assessment } from "../../grades/marking/assessment";
import type { Explanations } from "../../grades/marking/feedback";
import { countedIn, passKey, type Evidence } from "../../grades/marking/mark";
import { OTHERS_LIMIT } from "../../hand-in/copy-flags";
import type { CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { loadRecord } from "../data/progress";
import { revisionOf } from "../secrets";
import { commentsFor, handMarksOf, type MarkedWork, type StoredMark } from "./data/hand-marks";
import { membersOf, submissionOf, type Submission } from "./data/repositories";
import { runOf, similarTo } from "./data/runs";
import { adjustmentOf, releasedAt, settingsOf } from "./data/settings";
import { teamDue, teamOf, type Team } from "./data/teams";

export interface AssessedWork extends Explanations {
    team: Team;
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
}

/** A test that has failed starts from 0, and anything else from its full points. */
export const startingPoints = ({ id, points }: CatalogLesson["steps"][number], run: RubricRun | undefined): number =>
    ["failed", "not-run"].includes(run?.items[id]?.status ?? "") ? 0 : points;

function answersOf(db: ClassDatabase, student: number, lesson: CatalogLesson): Record<string, string> {
    const graded = loadRecord(db, { student, lesson: lesson.id });
    return graded ? countedIn(lesson, { versions: versionsOf(graded.record), verdicts: {} }).progress.answers : {};
}

export function assessedWork(db: ClassDatabase, student: number, lesson: CatalogLesson): AssessedWork {
    const key = { student, lesson: lesson.id };
    const team = lesson.project ? teamOf(db, key) : { lesson: lesson.id, name: null, members: [student] };
    const submission = lesson.project && submissionOf(db, team);
    const run = submission && runOf(db, submission)?.run;
    const answers = lesson.project ? {} : answersOf(db, student, lesson);
    const marked = lesson.project
        ? submission && { ...key, student: null, repository: submission.repository }
        : { ...key, repository: null };
    const marks = marked ? handMarksOf(db, marked) : new Map<string, StoredMark>();
    const isReleased = releasedAt(db, key) !== undefined;
    const revision = (step: string): string =>
        submission?.commit ??
        revisionOf(
            JSON.stringify(
                lesson.steps.find(({ id }) => id === step)?.written?.map(question => answers[question]) ?? [],
            ),
        );

    const points: Assessment["marks"] = {};
    const comments: Record<string, Comment[]> = {};
    for (const step of lesson.steps) {
        const mark = marks.get(step.id);
        // changing an answer after its release must not reopen the mark
        if (!mark || (mark.revision !== revision(step.id) && (lesson.project || !isReleased))) continue;
        const reused = commentsFor(db, lesson.id, step.id).filter(({ id }) => mark.reused.includes(id));
        const deductions = reused.map(({ deduction }) => -deduction);
        points[step.id] = mark.points ?? Math.max(0, sumPoints([startingPoints(step, run), ...deductions]));
        comments[step.id] = [
            ...reused.map(({ text, deduction }) => ({ text, ...(mark.points === null && { deduction }) })),
            ...mark.comments,
        ];
    }
    const latePenalty = submission && sumPoints([submission.daysLate * settingsOf(db, lesson.id).latePercent]);
    const assessment = { marks: points, latePenalty, adjustment: submission && adjustmentOf(db, key) };
    return { team, submission, run, marked, answers, revisionOf: revision, marks, comments, assessment, isReleased };
}

/** In place of what the student's page has sent. */
export function projectEvidence(
    db: ClassDatabase,
    lesson: CatalogLesson,
    { team, submission, run }: AssessedWork,
): Pick<Evidence<number>, "versions" | "verdicts" | "received" | "flags" | "due"> {
    const due = teamDue(db, team);
    if (!submission) return { versions: [], verdicts: {}, received: {}, flags: [], due };
    const steps = lesson.steps.map(({ id }) => id);
    const others = similarTo(db, submission.repository)
        .flatMap(other => membersOf(db, other))
        .slice(0, OTHERS_LIMIT);
    return {
        ...submittedEvidence(lesson, run, submission.at),
        received: Object.fromEntries(steps.map(step => [passKey(lesson.version, step), submission.at])),
        flags: others.length > 0 ? [{ kind: "similar", steps, others }] : [],
        due,
    };
}
