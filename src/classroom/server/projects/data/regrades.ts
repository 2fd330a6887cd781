/** Regrade requests. One belongs to the student who made it, and their teammates share it. */
import type { Regrade } from "../../../api/feedback";
import type { ClassDatabase } from "../../data/database";
import type { WorkKey } from "../../data/progress";
import type { Team } from "./teams";

export interface StoredRegrade extends Regrade, WorkKey {
    step: string;
    at: number;
    /** What the item earned then. */
    points: number;
}

/** By step id. */
export const regradesOf = (db: ClassDatabase, { members, lesson }: Team): Map<string, StoredRegrade> =>
    new Map(
        db
            .all<StoredRegrade>(
                // staff can unite two who have disputed the same item, and the open request must not be hidden
                `SELECT * FROM regrades WHERE lesson = ? AND student IN (SELECT value FROM json_each(?))
                    ORDER BY answer IS NULL, at`,
                lesson,
                JSON.stringify(members),
            )
            .map(regrade => [regrade.step, regrade]),
    );

export function addRegrade(db: ClassDatabase, regrade: Omit<StoredRegrade, "answer">): void {
    const { student, lesson, step, at, request, points } = regrade;
    db.run("INSERT INTO regrades VALUES (?, ?, ?, ?, ?, ?, NULL)", student, lesson, step, at, request, points);
}

export function setAnswer(db: ClassDatabase, { student, lesson, step }: StoredRegrade, answer: string): void {
    db.run(
        "UPDATE regrades SET answer = ? WHERE student = ? AND lesson = ? AND step = ?",
        answer,
        student,
        lesson,
        step,
    );
}
