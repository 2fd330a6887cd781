/** What an instructor should know before importing a filled roster into the LMS. */
import { english } from "../../shared/i18n/translate";
import { describe } from "./roster/match";
import type { Roster, RosterStudent } from "./roster/roster";

/** The board shows notes only up to a total length. */
const NAMES_SHOWN = 10;

/** Moodle compares each grade's time with the file's, which stays that of the export. */
const SECOND_IMPORT: Partial<Record<Roster["kind"], string>> = {
    moodle: 'Moodle refuses this file if a grade has changed since the export, as after an earlier import. To replace the grades of the students in it anyway, tick "Force import".',
    "moodle-worksheet":
        'Moodle skips students who were graded since the export, as by an earlier import. To replace their grades, tick "Allow updating records that have been modified more recently in Moodle than in the spreadsheet".',
};

export const optionNotes = ({ kind }: Roster): string[] => (SECOND_IMPORT[kind] ? [SECOND_IMPORT[kind]] : []);

/** None without students. `why` continues "Left out 2 students". */
export function leftOutNotes(students: readonly RosterStudent[], why: string): string[] {
    if (students.length === 0) return [];
    const names = students.slice(0, NAMES_SHOWN).map(describe);
    if (students.length > names.length) names.push(`and ${students.length - names.length} more`);
    return [
        `Left out ${english("{count} {count, plural, one {student} other {students}}", { count: students.length })} ${why}: ${names.join(", ")}.`,
    ];
}
