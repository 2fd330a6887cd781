/** Sections as a roster states them. */
import * as v from "valibot";
import { personName } from "../api/fields";
import { sectionCell, type Roster, type RosterStudent } from "../grades/roster/roster";

export function sectionIn(roster: Roster, student: RosterStudent): string | null {
    const parsed = v.safeParse(personName, sectionCell(roster, student));
    return parsed.success ? parsed.output : null;
}
