/** The repositories as the database has them: a first commit and every push. So a backup has them, and so has a commit's fsync. */
import type { Submitted } from "../../../api/projects";
import { daysLate } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import { ensureWork } from "../../data/progress";
import { releasedAt } from "./settings";
import { keysOf, namedTeam, teamDue, teamOf, type Team } from "./teams";

export interface Submission {
    repository: number;
    commit: string;
    at: number;
    daysLate: number;
    hasLaterPush: boolean;
}

export interface Push {
    student: number;
    at: number;
    head: string | null;
    commits: Submitted["pushes"][number]["commits"];
    request: Uint8Array;
}

const owners = ({ name, members }: Team): [string | null, number | null] => [name, name === null ? members[0]! : null];

export const repositoryOf = (db: ClassDatabase, team: Team): number | undefined =>
    db.get<{ id: number }>(
        "SELECT id FROM repositories WHERE lesson = ? AND team IS ? AND student IS ?",
        team.lesson,
        ...owners(team),
    )?.id;

export function addRepository(db: ClassDatabase, team: Team, seed: Uint8Array): number {
    db.run(
        "INSERT OR IGNORE INTO repositories (lesson, team, student, seed) VALUES (?, ?, ?, ?)",
        team.lesson,
        ...owners(team),
        seed,
    );
    for (const key of keysOf(team)) ensureWork(db, key);
    return repositoryOf(db, team)!;
}

/** Those whose work it is now; none if they have all moved on. */
export function membersOf(db: ClassDatabase, repository: number): number[] {
    const row = db.get<{ lesson: string; team: string | null; student: number }>(
        "SELECT lesson, team, student FROM repositories WHERE id = ?",
        repository,
    );
    const candidates = !row ? [] : row.team === null ? [row.student] : namedTeam(db, row.lesson, row.team).members;
    return candidates.filter(student => teamOf(db, { student, lesson: row!.lesson }).name === row!.team);
}

export const seedOf = (db: ClassDatabase, repository: number): Uint8Array =>
    db.get<{ seed: Uint8Array }>("SELECT seed FROM repositories WHERE id = ?", repository)!.seed;

/** One at a time, oldest first. */
export function* requestsOf(db: ClassDatabase, repository: number): Generator<Uint8Array> {
    for (const { id } of db.all<{ id: number }>("SELECT id FROM pushes WHERE repository = ? ORDER BY id", repository))
        yield db.get<{ request: Uint8Array }>("SELECT request FROM pushes WHERE id = ?", id)!.request;
}

export const usageOf = (db: ClassDatabase, repository: number): { pushes: number; bytes: number } =>
    db.get("SELECT count(*) AS pushes, total(size) AS bytes FROM pushes WHERE repository = ?", repository)!;

export function addPush(db: ClassDatabase, repository: number, { student, at, head, commits, request }: Push): void {
    const listed = JSON.stringify(commits);
    const sql =
        "INSERT INTO pushes (repository, student, at, head, size, commits, request) VALUES (?, ?, ?, ?, ?, ?, ?)";
    db.run(sql, repository, student, at, head, request.byteLength + listed.length, listed, request);
}

export const pushesOf = (db: ClassDatabase, repository: number): Submitted["pushes"] =>
    db
        .all<{ student: number | null; at: number; commits: string }>(
            "SELECT student, at, commits FROM pushes WHERE repository = ? ORDER BY id",
            repository,
        )
        .map(row => ({ ...row, commits: JSON.parse(row.commits) as Push["commits"] }));

/** The last push to main before the due date, or without one the last of all. A release ends that too. */
export function submissionOf(db: ClassDatabase, team: Team): Submission | undefined {
    const repository = repositoryOf(db, team);
    if (repository === undefined) return undefined;
    const sql = "SELECT head, at FROM pushes WHERE repository = ? AND head IS NOT NULL ORDER BY id";
    const pushes = db.all<{ head: string; at: number }>(sql, repository);
    const due = teamDue(db, team);
    const closed = Math.min(...keysOf(team).map(key => releasedAt(db, key) ?? Infinity));
    const open = pushes.filter(({ at }) => at <= closed);
    const push = open.findLast(({ at }) => at <= (due ?? Infinity)) ?? open.at(-1);
    return (
        push && {
            repository,
            commit: push.head,
            at: push.at,
            daysLate: daysLate(push.at, due),
            hasLaterPush: push !== pushes.at(-1),
        }
    );
}
