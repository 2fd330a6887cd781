/** Which marks the LMS should have. */
import type { GradePolicy } from "../../../api/lti";
import { productOf } from "../../../lti/products";
import type { Classroom } from "../../classroom";
import { examWith } from "../../exams/exam-list";
import { markOf } from "../../marks";
import { feedbackFor } from "../../projects/own-work";
import { linksOf, policyOf, type Link } from "../data/course";
import { hasGrade, holdUnsent, putGrade, staysComplete } from "../data/grades";
import { isLmsStudent } from "../data/people";
import { pointsOf, targetsOf } from "../targets";

export interface PlannedLink extends Link {
    /** Those that count. */
    lessons: string[];
    points: number;
    isExam: boolean;
    isWithheld: boolean;
    /** Why it gets no grades. */
    problem: string | null;
}

/** What the marks depend on, apart from the students' results. */
export interface Plan {
    policy: GradePolicy;
    links: PlannedLink[];
}

interface Started {
    startedAt: number;
    staysBlank: 0 | 1;
}

const HELD = {
    copy: "The work may be a classmate's. Decide on the board.",
    "not-verified": "Not verified.",
    unmarked: "An item is not marked yet.",
    unreleased: "The mark is not released.",
};

function problemOf(link: Link, lessons: readonly string[], points: number): string | null {
    if (lessons.length === 0) return "This server no longer has what the link leads to.";
    if (points === 0) return "It has no points.";
    if (link.grading === "none") return "Its grades are turned off.";
    if (link.missing)
        return "The LMS no longer has its gradebook column. If the activity was deleted, remove the link.";
    if (link.lineItem) return null;
    if (!link.lineItems) return "The LMS accepts no grades for this link.";
    // These LMSs create the column themselves if the teacher wants one. Others leave that to the tool.
    const isTeachersChoice = ["moodle", "canvas", "blackboard"].includes(productOf(link.lineItems) ?? "");
    return isTeachersChoice
        ? "It is not graded in the LMS. To change that, turn its grades on there and open it once."
        : null;
}

export function planOf(room: Classroom): Plan {
    const targets = targetsOf(room);
    const policy = policyOf(room.db);
    const links = linksOf(room.db).map(link => {
        const target = targets.find(({ id }) => id === link.target);
        const all = target?.lessons ?? [];
        const challenges = all.filter(id => room.catalog.lesson(id)?.challenge || room.catalog.lesson(id)?.project);
        // only challenges and projects are verified, so a part's other lessons would hold its mark for ever
        const lessons = policy.verifiedOnly && challenges.length > 0 ? challenges : all;
        const points = pointsOf(room, lessons);
        const isWithheld = target?.isWithheld ?? false;
        return {
            ...link,
            lessons,
            points,
            isExam: target?.kind === "exam",
            isWithheld,
            problem: problemOf(link, lessons, points),
        };
    });
    return { policy, links };
}

/** The student's attempt at the exam with these lessons; undefined if they have not started it. */
function attemptAt({ db }: Classroom, student: number, [lesson]: readonly string[]): Started | undefined {
    const exam = examWith(db, lesson!);
    const sql = `SELECT started_at AS startedAt, stays_blank AS staysBlank FROM exam_students
        WHERE exam = ? AND student = ? AND started_at IS NOT NULL`;
    return exam && db.get<Started>(sql, exam.id, student);
}

const regradeAnswers = ({ db, catalog }: Classroom, student: number, lessons: readonly string[]): string[] =>
    lessons
        .flatMap(id => catalog.lesson(id) ?? [])
        .flatMap(lesson => feedbackFor(db, student, lesson)?.items ?? [])
        .flatMap(({ title, regrade }) => (regrade?.answer ? `Regrade of "${title}": ${regrade.answer}` : []));

/** Brings a student's queued grades up to date. Inside `ClassDatabase.write`. */
export function queueMarks(room: Classroom, student: number, { policy, links }: Plan): void {
    const { db } = room;
    if (!isLmsStudent(db, student)) return;
    // a link may have been removed since the plan was made
    const present = new Set(linksOf(db).map(({ id }) => id));
    for (const { id, lessons, grading, isExam, isWithheld, problem } of links.filter(link => present.has(link.id))) {
        const key = { student, link: id };
        if (problem !== null) {
            holdUnsent(db, key, problem);
            continue;
        }
        const mark = markOf(room, student, lessons, policy);
        // an attempt without a pass is worth 0, while a student who missed the exam has no mark
        const attempt = isExam ? attemptAt(room, student, lessons) : undefined;
        if (!mark.isBegun && (!attempt || attempt.staysBlank) && !hasGrade(db, key)) continue;
        const isComplete = mark.isComplete || staysComplete(db, key, mark.earned);
        const grade = {
            ...key,
            earned: grading === "completion" && !isComplete ? 0 : mark.earned,
            possible: mark.possible,
            complete: Number(isComplete || isExam || mark.isFinal),
            workedAt: mark.workedAt ?? attempt?.startedAt ?? null,
            basis: mark.basis,
            comment: regradeAnswers(room, student, lessons).join("\n\n") || null,
        };
        putGrade(db, grade, isWithheld ? "The exam's results are not released." : mark.held && HELD[mark.held]);
    }
}
