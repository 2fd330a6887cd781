/** Each student's budget of late days. A team spends them together, and every member pays. */
import type { LateDays } from "../../../api/projects";
import type { ClassDatabase } from "../../data/database";
import { settingsOf } from "./settings";
import type { Team } from "./teams";

/** On this project, and on all others. */
const spentBy = (db: ClassDatabase, student: number, lesson: string): { here: number; elsewhere: number } =>
    db.get(
        `SELECT total(iif(lesson = ?2, days, 0)) AS here, total(iif(lesson = ?2, 0, days)) AS elsewhere
            FROM late_days WHERE student = ?1`,
        student,
        lesson,
    )!;

/** Members differ only after staff have changed the team. */
export const spentOn = (db: ClassDatabase, { members, lesson }: Team): number =>
    Math.max(0, ...members.map(student => spentBy(db, student, lesson).here));

export function lateDaysOf(db: ClassDatabase, student: number, team: Team): LateDays {
    const { lateDayBudget, mostLateDays } = settingsOf(db, team.lesson);
    const available = team.members.map(member => lateDayBudget - spentBy(db, member, team.lesson).elsewhere);
    const [spent, own] = [spentOn(db, team), spentBy(db, student, team.lesson)];
    return {
        spent,
        left: Math.max(0, lateDayBudget - own.here - own.elsewhere),
        // what was spent stays, even if the instructor lowers a limit
        most: Math.max(spent, Math.min(mostLateDays ?? Infinity, ...available)),
    };
}

export function setLateDays(db: ClassDatabase, { members, lesson }: Team, days: number): void {
    for (const student of members) db.run("INSERT OR REPLACE INTO late_days VALUES (?, ?, ?)", student, lesson, days);
}
