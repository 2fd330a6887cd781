/** Changes of who is in which team. All run inside a `write`. */
import type { ClassDatabase } from "../../data/database";
import { ensureWork } from "../../data/progress";
import { studentById } from "../../data/students";
import { isClosed } from "./releases";
import { repositoryOf } from "./repositories";
import { submissionOf } from "./submissions";
import { placeOf, projectsInUse, teamById, teamOf } from "./teams";

/** So that the board and the LMS list them with their team's work, even if they never open the project. */
export function shareTeamWork(db: ClassDatabase, student: number): void {
    for (const lesson of projectsInUse(db))
        if (repositoryOf(db, teamOf(db, { student, lesson })) !== undefined) ensureWork(db, { student, lesson });
}

/** The projects in which a move to the team `to` changes nothing, because the work of either team is closed. */
export const closedProjects = (db: ClassDatabase, student: number, to: number | null, now: number): string[] =>
    projectsInUse(db).filter(lesson => {
        const own = teamOf(db, { student, lesson });
        // they could not work at all, so the roster's team has been theirs all along
        if (own.waitsFor === "teams") return false;
        const named = [placeOf(db, { student, lesson })!.team, to].flatMap(id =>
            id === null ? [] : teamById(db, lesson, id),
        );
        return [own, ...named].some(team => isClosed(db, team, now));
    });

/** `moves`: the new teams, by student. `now`: projects that have closed by then keep their teams; undefined changes those too. */
export function moveStudents(
    db: ClassDatabase,
    moves: ReadonlyMap<number, number | null>,
    now: number | undefined,
): void {
    // all before the first move, since a team's due date depends on its members
    for (const [student, team] of moves)
        if (now === undefined) db.run("DELETE FROM former_teams WHERE student = ?", student);
        else if (studentById(db, student)!.team !== team)
            for (const lesson of closedProjects(db, student, team, now))
                db.run(
                    "INSERT OR IGNORE INTO former_teams SELECT id, ?, team_id FROM students WHERE id = ?",
                    lesson,
                    student,
                );
    for (const [student, team] of moves) db.run("UPDATE students SET team_id = ? WHERE id = ?", team, student);
    for (const student of moves.keys()) shareTeamWork(db, student);
}

/** They reach their team's work from now on. A closed project that they did alone stays theirs, unless it is `retroactive`. */
export function confirmStudent(db: ClassDatabase, student: number, now: number, retroactive = false): void {
    for (const lesson of retroactive ? [] : projectsInUse(db)) {
        const before = teamOf(db, { student, lesson });
        const isMoved = before.id === null && placeOf(db, { student, lesson })!.team !== null;
        if (isMoved && submissionOf(db, before) && isClosed(db, before, now))
            db.run("INSERT OR REPLACE INTO former_teams VALUES (?, ?, NULL)", student, lesson);
    }
    db.run("UPDATE students SET is_confirmed = 1 WHERE id = ?", student);
    shareTeamWork(db, student);
}

/** After students have changed sections. */
export function followSections(db: ClassDatabase): void {
    db.run(`UPDATE teams SET section = members.section FROM (
        SELECT team_id, min(section) AS section FROM students GROUP BY team_id HAVING count(DISTINCT coalesce(section, '')) = 1
    ) members WHERE id = team_id`);
}
