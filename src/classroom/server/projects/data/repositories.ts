/** The repositories as the database has them: a first commit and every push. So a backup has them, and so has a commit's fsync. */
import type { Submitted } from "../../../api/projects";
import type { ClassDatabase } from "../../data/database";
import { ensureWork } from "../../data/progress";
import { keysOf, teamById, teamOf, type Team } from "./teams";

/** A commit that a push made the head of main, and when that push began. */
export interface Head {
    commit: string;
    at: number;
}

export interface Push {
    student: number;
    at: number;
    head: string | null;
    commits: Submitted["pushes"][number]["commits"];
    request: Uint8Array;
}

const owners = ({ id, members }: Team): [number | null, number | null] => [id, id === null ? members[0]! : null];

export const repositoryOf = (db: ClassDatabase, team: Team): number | undefined =>
    db.get<{ id: number }>(
        "SELECT id FROM repositories WHERE lesson = ? AND team_id IS ? AND student IS ?",
        team.lesson,
        ...owners(team),
    )?.id;

export function addRepository(db: ClassDatabase, team: Team, seed: Uint8Array): number {
    db.run(
        "INSERT OR IGNORE INTO repositories (lesson, team_id, student, seed) VALUES (?, ?, ?, ?)",
        team.lesson,
        ...owners(team),
        seed,
    );
    for (const key of keysOf(team)) ensureWork(db, key);
    return repositoryOf(db, team)!;
}

/** With those whose work it is now: none if they have all moved on. undefined if it has been deleted. */
export function teamOfRepository(db: ClassDatabase, repository: number): Team | undefined {
    const row = db.get<{ lesson: string; team: number | null; student: number }>(
        "SELECT lesson, team_id AS team, student FROM repositories WHERE id = ?",
        repository,
    );
    if (!row) return undefined;
    const { lesson, team: id, student } = row;
    const team = id === null ? { lesson, id, name: null, members: [student] } : teamById(db, lesson, id);
    return { ...team, members: team.members.filter(member => teamOf(db, { student: member, lesson }).id === id) };
}

export const membersOf = (db: ClassDatabase, repository: number): number[] =>
    teamOfRepository(db, repository)?.members ?? [];

export const seedOf = (db: ClassDatabase, repository: number): Uint8Array =>
    db.get<{ seed: Uint8Array }>("SELECT seed FROM repositories WHERE id = ?", repository)!.seed;

/** One at a time, oldest first. */
export function* requestsOf(db: ClassDatabase, repository: number): Generator<Uint8Array> {
    for (const { id } of db.all<{ id: number }>("SELECT id FROM pushes WHERE repository = ? ORDER BY id", repository))
        yield db.get<{ request: Uint8Array }>("SELECT request FROM pushes WHERE id = ?", id)!.request;
}

/** `bytes`: in the database, with the first commit. */
export const usageOf = (db: ClassDatabase, repository: number): { pushes: number; bytes: number } =>
    db.get(
        `SELECT count(*) AS pushes, total(size) + (SELECT length(seed) FROM repositories WHERE id = ?1) AS bytes
        FROM pushes WHERE repository = ?1`,
        repository,
    )!;

export function addPush(db: ClassDatabase, repository: number, { student, at, head, commits, request }: Push): void {
    const listed = JSON.stringify(commits);
    const sql =
        "INSERT INTO pushes (repository, student, at, head, size, commits, request) VALUES (?, ?, ?, ?, ?, ?, ?)";
    db.run(sql, repository, student, at, head, request.byteLength + listed.length, listed, request);
}

export const pushesOf = (
    db: ClassDatabase,
    repository: number,
): Omit<Submitted["pushes"][number], "daysLate" | "cost">[] =>
    db
        .all<{ student: number | null; at: number; head: string | null; commits: string }>(
            "SELECT student, at, head, commits FROM pushes WHERE repository = ? ORDER BY id",
            repository,
        )
        .map(row => ({ ...row, commits: JSON.parse(row.commits) as Push["commits"] }));

/** Oldest first. */
export const headsOf = (db: ClassDatabase, repository: number): Head[] =>
    db.all("SELECT head AS 'commit', at FROM pushes WHERE repository = ? AND head IS NOT NULL ORDER BY id", repository);
