/** Who is answering a raised hand. */
import type { ClassDatabase } from "../data/database";
import { handOf, setClaim } from "../data/hands";
import type { Staff } from "../data/staff";
import { refusal } from "../refusal";

/** Throws "class.claimed". */
export function refuseColleaguesHand(db: ClassDatabase, student: number, staff: Staff): void {
    const claim = handOf(db, student)?.claim;
    if (claim && claim.staff !== staff.id)
        throw refusal(
            "class.claimed",
            `${claim.name} is answering this student.`,
            "To answer instead, press Take over.",
        );
}

/** Does nothing if the hand is down. */
export const claimHand = (db: ClassDatabase, student: number, staff: Staff): void =>
    setClaim(db, student, { staff: staff.id, name: staff.name });
