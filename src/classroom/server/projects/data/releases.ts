/** Which marks students may see, and the terms that they are marked on. A project's mark is released for its whole team. */
import { withLateDays, type Terms } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import { dueOf } from "../../data/due-dates";
import type { WorkKey } from "../../data/progress";
import { spentOn } from "./late-days";
import { repositoryOf } from "./repositories";
import { settingsOf } from "./settings";
import { keysOf, teamOf, type Team } from "./teams";

/** As the class has them now, before late days. The due date is the latest of the members'. */
export function assignedTerms(db: ClassDatabase, team: Team): Terms {
    const dues = keysOf(team).map(key => dueOf(db, key));
    const due = dues.length === 0 || dues.includes(null) ? null : Math.max(...(dues as number[]));
    return { due, latePercent: settingsOf(db, team.lesson).latePercent };
}

const currentTerms = (db: ClassDatabase, team: Team): Terms => withLateDays(assignedTerms(db, team), spentOn(db, team));

const releasedTerms = (db: ClassDatabase, team: Team): Terms | undefined =>
    db.get(
        "SELECT due, late_percent AS latePercent, late_days AS lateDays FROM project_releases WHERE repository = ?",
        repositoryOf(db, team) ?? null,
    );

/** A released mark keeps its own, so that a new due date, section or teammate does not change it. */
export const termsOf = (db: ClassDatabase, team: Team): Terms => releasedTerms(db, team) ?? currentTerms(db, team);

/** `team`: of a project, or the student alone in a lesson with written answers. */
export const isTeamReleased = (db: ClassDatabase, team: Team): boolean => releasedAt(db, team) !== undefined;

/** undefined if it is not released. */
export const releasedAt = (db: ClassDatabase, team: Team): number | undefined =>
    db.get<{ at: number }>(
        "SELECT at FROM project_releases WHERE repository = ? UNION SELECT at FROM releases WHERE student = ? AND lesson = ?",
        repositoryOf(db, team) ?? null,
        team.members[0] ?? null,
        team.lesson,
    )?.at;

/** `isProject`: only a project has teams. */
export const isReleased = (db: ClassDatabase, key: WorkKey, isProject: boolean): boolean =>
    isProject
        ? isTeamReleased(db, teamOf(db, key))
        : !!db.get("SELECT 1 FROM releases WHERE student = ? AND lesson = ?", key.student, key.lesson);

export const isClosed = (db: ClassDatabase, team: Team, now: number): boolean =>
    (termsOf(db, team).due ?? Infinity) < now || isTeamReleased(db, team);

/** One that is released already gets its present due date, and keeps the rest. */
export function release(db: ClassDatabase, team: Team, at: number): void {
    const [repository, { due, latePercent, lateDays = 0 }] = [repositoryOf(db, team), currentTerms(db, team)];
    if (repository === undefined)
        db.run("INSERT OR IGNORE INTO releases VALUES (?, ?, ?)", team.members[0]!, team.lesson, at);
    else
        db.run(
            "INSERT INTO project_releases VALUES (?, ?, ?3, ?, ?5) ON CONFLICT DO UPDATE SET due = ?3, late_days = ?5",
            repository,
            at,
            due,
            latePercent,
            lateDays,
        );
}

export function withdraw(db: ClassDatabase, team: Team): void {
    db.run("DELETE FROM project_releases WHERE repository = ?", repositoryOf(db, team) ?? null);
    db.run("DELETE FROM releases WHERE student = ? AND lesson = ?", team.members[0]!, team.lesson);
}

export const hasSeenResults = (db: ClassDatabase, team: Team): boolean =>
    !!db.get("SELECT 1 FROM repositories WHERE id = ? AND results_seen", repositoryOf(db, team) ?? null);

export const setResultsSeen = (db: ClassDatabase, team: Team, isSeen: boolean): void =>
    void db.run("UPDATE repositories SET results_seen = ? WHERE id = ?", isSeen, repositoryOf(db, team) ?? null);

/** Only staff can change the submission: the team could otherwise use the results of the hidden tests. */
export const isLocked = (db: ClassDatabase, team: Team): boolean =>
    isTeamReleased(db, team) || hasSeenResults(db, team);
