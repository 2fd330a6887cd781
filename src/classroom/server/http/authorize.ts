/** Whose a request's credential is. Both throw "class.signed-out" if it is nobody's in this class. */
import { msg } from "../../../shared/i18n/message";
import type { Access } from "../../api/route";
import type { Classroom } from "../classroom";
import type { Staff } from "../data/staff";
import { studentByToken, type Student } from "../data/students";
import { refusal } from "../refusal";

export function studentOf({ db }: Classroom, token: string, expected?: number): Student {
    const student = studentByToken(db, token);
    if (student && (expected === undefined || student.id === expected)) return student;
    throw refusal(
        "class.signed-out",
        msg("This browser is no longer signed in to the class."),
        msg("Enter your personal code, or ask your instructor for a new one."),
    );
}

/** Throws "class.forbidden" if their role is below `access`. */
export function staffOf(room: Classroom, secret: string, access: Access): Staff {
    const staff = room.staffOf(secret);
    if (!staff)
        throw refusal(
            "class.signed-out",
            "This link does not open the board of this class.",
            "Use the instructor's link that `drydock class` printed when it started.",
        );
    if (access === "operator" && staff.id !== null)
        throw refusal("class.forbidden", "Only whoever runs the server can do this.", "Ask them.");
    if (access === "instructor" && staff.role !== "instructor")
        throw refusal("class.forbidden", "A teaching assistant cannot do this.", "Ask an instructor.");
    return staff;
}
