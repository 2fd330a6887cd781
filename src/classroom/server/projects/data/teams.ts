/** Who works with whom. A student has one team, but a project that has closed keeps the teams that it had. */
import type { ClassDatabase } from "../../data/database";
import { dueOf, extensionsOf } from "../../data/due-dates";
import { ensureWork, type WorkKey } from "../../data/progress";
import { releasedAt, settingsOf } from "./settings";

/** Those who share a repository and a mark. */
export interface Team {
    lesson: string;
    /** null: the student works alone. */
    name: string | null;
    /** In the order in which they joined the class. */
    members: number[];
}

const WITH_TEAMS = `
    SELECT id, coalesce(former.team, students.team, '') AS name FROM students
    LEFT JOIN former_teams former ON former.student = id AND former.lesson = ?1 WHERE NOT is_staff`;

export function teamOf(db: ClassDatabase, { student, lesson }: WorkKey): Team {
    const name = db.get<{ name: string }>(`${WITH_TEAMS} AND id = ?2`, lesson, student)?.name;
    if (!name || settingsOf(db, lesson).isIndividual) return { lesson, name: null, members: [student] };
    return namedTeam(db, lesson, name);
}

export const namedTeam = (db: ClassDatabase, lesson: string, name: string): Team => ({
    lesson,
    name,
    members: db
        .all<{ id: number }>(`SELECT id FROM (${WITH_TEAMS}) WHERE name = ?2 ORDER BY id`, lesson, name)
        .map(({ id }) => id),
});

export const keysOf = ({ members, lesson }: Team): WorkKey[] => members.map(student => ({ student, lesson }));

/** The latest of its members'. */
export function teamDue(db: ClassDatabase, team: Team): number | null {
    const dues = keysOf(team).map(key => dueOf(db, key));
    return dues.includes(null) ? null : Math.max(...(dues as number[]));
}

export const hasExtension = (db: ClassDatabase, { members, lesson }: Team, now: number): boolean =>
    members.some(student => extensionsOf(db, student).some(one => one.lesson === lesson && one.due > now));

export const projectsInUse = (db: ClassDatabase): string[] =>
    db.all<{ lesson: string }>("SELECT DISTINCT lesson FROM repositories").map(({ lesson }) => lesson);

/** So that the board and the LMS list them with their team's work, even if they never open the project. */
export function shareTeamWork(db: ClassDatabase, student: number): void {
    for (const lesson of projectsInUse(db)) {
        const { name } = teamOf(db, { student, lesson });
        if (db.get("SELECT 1 FROM repositories WHERE lesson = ? AND team = ?", lesson, name))
            ensureWork(db, { student, lesson });
    }
}

/** `now`: projects that have closed by then keep their teams; undefined changes those too. */
export function setTeam(db: ClassDatabase, student: number, team: string | null, now: number | undefined): void {
    if (now === undefined) db.run("DELETE FROM former_teams WHERE student = ?", student);
    else
        for (const lesson of projectsInUse(db)) {
            const before = teamOf(db, { student, lesson });
            const isClosed =
                (teamDue(db, before) ?? Infinity) < now || releasedAt(db, { student, lesson }) !== undefined;
            if (isClosed)
                db.run("INSERT OR IGNORE INTO former_teams VALUES (?, ?, ?)", student, lesson, before.name ?? "");
        }
    db.run("UPDATE students SET team = ? WHERE id = ?", team ?? "", student);
    shareTeamWork(db, student);
}

/** After a student is deleted: their last teammate takes the repository along. */
export function deleteOrphanedRepositories(db: ClassDatabase, left: readonly Team[]): void {
    for (const { lesson, name } of left)
        if (name !== null && namedTeam(db, lesson, name).members.length === 0)
            db.run("DELETE FROM repositories WHERE lesson = ? AND team = ?", lesson, name);
}
