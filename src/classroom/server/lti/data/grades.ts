/** The latest mark of each student for each link, and how far it has come. Changes run inside `ClassDatabase.write`. */
import { LISTED_GRADES, type GradeState, type ListedGrade } from "../../../api/lti";
import type { ClassDatabase } from "../../data/database";
import type { Basis } from "../../../grades/marking/basis";

export interface GradeKey {
    student: number;
    link: string;
}

export interface Grade extends GradeKey {
    earned: number;
    possible: number;
    complete: number;
    workedAt: number | null;
    /** null for a grade of an earlier release that has not been queued since. */
    basis: Basis | null;
    /** The answers to regrade requests. */
    comment: string | null;
}

export interface DueGrade extends Grade {
    user: string;
    triedAt: number | null;
    failures: number;
    /** The `workedAt` of the last complete score that the LMS accepted. */
    submittedAt: number | null;
    /** 1: it replaces a grade that was changed in the LMS. */
    overwrites: number;
}

const ONE = "student = ? AND link = ?";

export const hasGrade = (db: ClassDatabase, { student, link }: GradeKey): boolean =>
    !!db.get(`SELECT 1 FROM lti_grades WHERE ${ONE}`, student, link);

/** Whether an earlier release sent these points as complete. An upgrade does not take that back. */
export const staysComplete = (db: ClassDatabase, { student, link }: GradeKey, earned: number): boolean =>
    !!db.get(`SELECT 1 FROM lti_grades WHERE stays_complete AND earned = ? AND ${ONE}`, earned, student, link);

/** Queues a mark, or holds it for the reason given. An unchanged one stays as it is, unless it was completed later. */
export function putGrade(db: ClassDatabase, grade: Grade, held: string | null): void {
    const { student, link, earned, possible, complete, workedAt, basis, comment } = grade;
    db.run(
        `INSERT INTO lti_grades (student, link, earned, possible, complete, state, reason, comment)
            VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?10) ON CONFLICT DO UPDATE
            SET earned = ?3, possible = ?4, complete = ?5, state = ?6, reason = ?7, comment = ?10, failures = 0, retry_at = 0,
                stays_complete = stays_complete AND earned = ?3
            WHERE (earned, possible, complete, iif(state = 'held', reason, NULL), comment) IS NOT (?3, ?4, ?5, ?7, ?10)
                OR ?5 AND ?8 > worked_at OR ?9 != basis`,
        ...[student, link, earned, possible, complete],
        held === null ? "waiting" : "held",
        held,
        workedAt,
        basis,
        comment,
    );
    // apart, because a grade that was stored without these must not be sent again for gaining them
    const sql = `UPDATE lti_grades SET worked_at = ?1, basis = ?2 WHERE (worked_at, basis) IS NOT (?1, ?2) AND ${ONE}`;
    db.run(sql, workedAt, basis, student, link);
}

export function holdUnsent(db: ClassDatabase, { student, link }: GradeKey, reason: string): void {
    db.run(`UPDATE lti_grades SET state = 'held', reason = ? WHERE state != 'sent' AND ${ONE}`, reason, student, link);
}

/** Those that have failed least come first, so that one broken column does not hold up the others. */
export const nextDue = (db: ClassDatabase, now: number): DueGrade | undefined =>
    db.get<DueGrade>(
        `SELECT student, link, earned, possible, complete, user, tried_at AS triedAt, failures,
                worked_at AS workedAt, submitted_at AS submittedAt, overwrites, basis, comment
            FROM lti_grades JOIN lti_students USING (student)
            WHERE state = 'waiting' AND retry_at <= ? ORDER BY failures, tried_at LIMIT 1`,
        now,
    );

export const setTried = (db: ClassDatabase, { student, link }: GradeKey, at: number): void =>
    void db.run(`UPDATE lti_grades SET tried_at = ? WHERE ${ONE}`, at, student, link);

/** After the LMS has accepted the grade. */
export function setDelivered(db: ClassDatabase, { student, link, complete, workedAt, submittedAt }: DueGrade): void {
    const submitted = complete && workedAt !== null ? Math.max(workedAt, submittedAt ?? workedAt) : submittedAt;
    db.run(`UPDATE lti_grades SET overwrites = 0, submitted_at = ? WHERE ${ONE}`, submitted, student, link);
}

export interface Outcome {
    state: GradeState;
    reason: string | null;
    failures: number;
    retryAt: number;
}

export function setOutcome(db: ClassDatabase, { student, link }: GradeKey, outcome: Outcome): void {
    db.run(
        `UPDATE lti_grades SET state = ?, reason = ?, failures = ?, retry_at = ? WHERE ${ONE}`,
        ...[outcome.state, outcome.reason, outcome.failures, outcome.retryAt, student, link],
    );
}

const DUE_NOW = "state = 'waiting', failures = 0, retry_at = 0";

/** Makes the grades in these states due now: those of one student, or of all. */
export function requeue(db: ClassDatabase, states: readonly GradeState[], student: number | null = null): void {
    for (const state of states)
        db.run(`UPDATE lti_grades SET ${DUE_NOW} WHERE state = ? AND student = coalesce(?, student)`, state, student);
}

/** For a student who is enrolled again, since an LMS may drop the grades of one who leaves. The queue polls for these. */
export const requeueStudent = (db: ClassDatabase, student: number): void =>
    requeue(db, ["waiting", "refused", "sent"], student);

/** Of one student, or of all. The grades replace whatever the LMS has. */
export function requeueOverwriting(db: ClassDatabase, student: number | null): void {
    db.run(
        `UPDATE lti_grades SET ${DUE_NOW}, overwrites = 1 WHERE state != 'held' AND student = coalesce(?, student)`,
        student,
    );
}

/** For a link that has a new column, in which nothing is submitted yet. */
export function requeueLink(db: ClassDatabase, link: string): void {
    db.run("UPDATE lti_grades SET submitted_at = NULL WHERE link = ?", link);
    db.run(`UPDATE lti_grades SET ${DUE_NOW} WHERE state != 'held' AND link = ?`, link);
}

/** A launch suggests that the link's assignment has been published. */
export const requeueUnpublished = (db: ClassDatabase, link: string): void =>
    void db.run(
        `UPDATE lti_grades SET ${DUE_NOW} WHERE state = 'waiting' AND reason LIKE '%unpublished%' AND link = ?`,
        link,
    );

export interface Recipient {
    student: number;
    user: string;
}

/** The enrolled students whose grade the link's column should have. */
export const sentTo = (db: ClassDatabase, link: string): Recipient[] =>
    db.all(
        "SELECT student, user FROM lti_grades JOIN lti_students USING (student) WHERE state = 'sent' AND enrolled AND link = ?",
        link,
    );

export function countGrades(db: ClassDatabase): Partial<Record<GradeState, number>> {
    const rows = db.all<{ state: string; count: number }>("SELECT state, count(*) AS count FROM lti_grades GROUP BY 1");
    return Object.fromEntries(rows.map(({ state, count }) => [state, count]));
}

/** Those whose last attempt has failed. That is to be expected for a student who has left, so theirs do not count. */
export const countFailed = (db: ClassDatabase): number =>
    db.get<{ count: number }>(
        `SELECT count(*) AS count FROM lti_grades JOIN lti_students USING (student)
            WHERE state IN ('waiting', 'refused') AND reason IS NOT NULL AND enrolled`,
    )!.count;

export const listGrades = (db: ClassDatabase, student: number | null): ListedGrade[] =>
    db.all<ListedGrade>(
        `SELECT student, link, earned, possible, state, tried_at AS triedAt,
                iif(state = 'refused' AND NOT enrolled, 'No longer enrolled in the course. ' || reason, reason) AS reason
            FROM lti_grades JOIN lti_students USING (student) WHERE student = coalesce(?, student)
            ORDER BY state != 'refused', state != 'waiting', state != 'kept', state != 'held', NOT enrolled, tried_at DESC
            LIMIT ?`,
        student,
        LISTED_GRADES,
    );
