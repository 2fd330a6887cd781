/** What the tests found for a submission, and which submissions resemble each other. */
import type { RubricRun } from "../../../../course/project/results";
import { areSimilar, type Fingerprint } from "../../../grades/marking/similarity";
import type { ClassDatabase } from "../../data/database";
import type { Submission } from "./submissions";

export interface Tested {
    run: RubricRun;
    fingerprint: Fingerprint;
}

/** `version`: of the project; null if it is to run again. */
export function runOf(
    db: ClassDatabase,
    { repository, commit }: Submission,
): { run: RubricRun; version: number | null } | undefined {
    const row = db.get<{ run: string; version: number | null }>(
        "SELECT run, version FROM runs WHERE repository = ? AND head = ?",
        repository,
        commit,
    );
    return row && { version: row.version, run: JSON.parse(row.run) as RubricRun };
}

export const similarTo = (db: ClassDatabase, repository: number): number[] =>
    db
        .all<{ other: number }>("SELECT other FROM similar WHERE repository = ? ORDER BY other", repository)
        .map(({ other }) => other);

/** Replaces the repository's earlier run. Returns the repositories whose marks or flags may have changed. */
export function saveRun(
    db: ClassDatabase,
    { repository, commit }: Submission,
    version: number,
    { run, fingerprint }: Tested,
): number[] {
    const before = similarTo(db, repository);
    db.run("DELETE FROM runs WHERE repository = ?", repository);
    db.run("DELETE FROM similar WHERE ?1 IN (repository, other)", repository);
    const others = db.all<{ id: number; fingerprint: string }>(
        "SELECT id, fingerprint FROM runs JOIN repositories ON id = repository WHERE lesson = (SELECT lesson FROM repositories WHERE id = ?)",
        repository,
    );
    // the repository may have been deleted during the run
    db.run(
        "INSERT INTO runs SELECT id, ?, ?, ?, ? FROM repositories WHERE id = ?",
        commit,
        version,
        JSON.stringify(fingerprint),
        JSON.stringify(run),
        repository,
    );
    for (const other of others)
        if (areSimilar(fingerprint, JSON.parse(other.fingerprint) as Fingerprint))
            db.run("INSERT INTO similar VALUES (?1, ?2), (?2, ?1)", repository, other.id);
    return [...new Set([repository, ...before, ...similarTo(db, repository)])];
}

/** The results stand until a new run replaces them. */
export const outdateRun = (db: ClassDatabase, repository: number): void =>
    void db.run("UPDATE runs SET version = NULL WHERE repository = ?", repository);
