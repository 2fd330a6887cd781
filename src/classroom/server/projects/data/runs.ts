/** What the tests found for a submission, and which submissions resemble each other. */
import type { RubricRun } from "../../../../course/project/results";
import type { Conditions, RunRecord } from "../../../grades/marking/runs";
import { resembling, type Fingerprint, type Likeness } from "../../../grades/marking/similarity";
import type { ClassDatabase } from "../../data/database";
import type { Submission } from "./submissions";

export interface Tested extends Likeness {
    run: RubricRun;
    /** Absent if no test could start. */
    conditions?: Conditions | undefined;
}

export interface StoredRun extends Pick<RunRecord, "conditions"> {
    run: RubricRun;
    hasReference: boolean;
}

export function runOf(db: ClassDatabase, { repository, commit }: Submission): StoredRun | undefined {
    const row = db.get<{ run: string; hasReference: number }>(
        "SELECT run, has_reference AS hasReference FROM runs WHERE repository = ? AND head = ?",
        repository,
        commit,
    );
    if (!row) return undefined;
    const { conditions, ...run } = JSON.parse(row.run) as RunRecord;
    return { run, conditions, hasReference: row.hasReference === 1 };
}

/** The ids of the projects that have a run. */
export const testedProjects = (db: ClassDatabase): string[] =>
    db
        .all<{ lesson: string }>("SELECT DISTINCT lesson FROM runs JOIN repositories ON id = repository")
        .map(({ lesson }) => lesson);

export const similarTo = (db: ClassDatabase, repository: number): number[] =>
    db
        .all<{ other: number }>("SELECT other FROM similar WHERE repository = ? ORDER BY other", repository)
        .map(({ other }) => other);

/** Replaces the repository's earlier run. Returns the repositories whose marks or flags may have changed. */
export function saveRun(
    db: ClassDatabase,
    { repository, commit }: Submission,
    { run, conditions, fingerprint, hasReference = false }: Tested,
): number[] {
    const before = similarTo(db, repository);
    db.run("UPDATE repositories SET run_request = NULL WHERE id = ?", repository);
    db.run("DELETE FROM runs WHERE repository = ?", repository);
    db.run("DELETE FROM similar WHERE ?1 IN (repository, other)", repository);
    const others = db
        .all<{ id: number; fingerprint: string }>(
            "SELECT id, fingerprint FROM runs JOIN repositories ON id = repository WHERE lesson = (SELECT lesson FROM repositories WHERE id = ?)",
            repository,
        )
        .map(({ id, fingerprint }) => ({ id, teams: [id], fingerprint: JSON.parse(fingerprint) as Fingerprint }));
    // the repository may have been deleted during the run
    db.run(
        "INSERT INTO runs (repository, head, fingerprint, has_reference, run) SELECT id, ?, ?, ?, ? FROM repositories WHERE id = ?",
        commit,
        JSON.stringify(fingerprint),
        hasReference,
        JSON.stringify({ ...run, conditions } satisfies RunRecord),
        repository,
    );
    for (const { id } of resembling({ teams: [repository], fingerprint }, others))
        db.run("INSERT INTO similar VALUES (?1, ?2), (?2, ?1)", repository, id);
    return [...new Set([repository, ...before, ...similarTo(db, repository)])];
}

/** For one repository of the project, or for all. The results stand until a new run replaces them. */
export function requestRuns(db: ClassDatabase, lesson: string, repository?: number): void {
    db.run(
        `UPDATE repositories SET run_request = iif(id IN (SELECT repository FROM project_releases), 'released', 'unreleased')
            WHERE lesson = ? AND id = coalesce(?, id)`,
        lesson,
        repository ?? null,
    );
}

export const isRunRequested = (db: ClassDatabase, repository: number): boolean =>
    !!db.get("SELECT 1 FROM repositories WHERE id = ? AND run_request NOT NULL", repository);

/** A released mark is tested only for what staff did after its release: they asked for a run, or chose the submission. */
export function isRunBarred(db: ClassDatabase, submission: Submission): boolean {
    const released = db.get<{ at: number; request: string | null }>(
        "SELECT at, run_request AS request FROM project_releases JOIN repositories ON id = repository WHERE id = ?",
        submission.repository,
    );
    if (!released || released.request === "released") return false;
    return submission.staff === null || submission.chosenAt < released.at || runOf(db, submission) !== undefined;
}
