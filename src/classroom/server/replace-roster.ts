/** What a new roster changes for those who have joined. */
import { matcher } from "../grades/roster/match";
import type { ClassDatabase } from "./data/database";
import { rosterSalt, setRosterFile, type RosterFile } from "./data/settings";
import { allStudents, setEntries, setSection } from "./data/students";
import { followSections } from "./projects/data/membership";
import { followRoster } from "./projects/teams/roster-teams";
import { ClassRoster, storedRoster } from "./roster";

/**
 * Stores `file` as the roster, and gives those who have joined their entries in it. Inside a `write`. Returns the names
 * of those who have none; they keep their work and stay in the class.
 */
export function replaceRoster(db: ClassDatabase, file: RosterFile | null, now: number = Date.now()): string[] {
    const before = storedRoster(db);
    const roster = file && new ClassRoster(file, rosterSalt(db));
    setRosterFile(db, file);
    const students = allStudents(db);
    const entries = new Map<number, string>();
    if (roster) {
        const match = matcher(roster.list);
        const listedAs = (entry: string | null) => before?.students.get(entry ?? "");
        for (const { id, name, entry } of students) {
            const same = roster.students.get(entry ?? "");
            // ids that only number the rows pass to somebody else when a row is added
            const named = match({ name: listedAs(entry)?.name ?? name }).student ?? same;
            if (same && (named === same || !/^\d{1,3}$/.test(same.ids[0] ?? ""))) entries.set(id, entry!);
        }
        const entryOf = new Map([...roster.students].map(([entry, student]) => [student, entry]));
        const wanted = students
            .filter(({ id }) => !entries.has(id))
            .map(({ id, name, entry }) => {
                const isRenumbered = roster.students.has(entry ?? "");
                const { student } = match({ name, id: isRenumbered ? undefined : listedAs(entry)?.ids[0] });
                const found = student && entryOf.get(student);
                // a student who has left the course must not become their namesake
                const isNamesake = entry !== null && listedAs(found ?? null)?.name === student?.name;
                return { id, entry: isNamesake ? undefined : found };
            });
        const taken = new Set(entries.values());
        for (const { id, entry } of wanted)
            if (entry && !taken.has(entry) && wanted.filter(one => one.entry === entry).length === 1)
                entries.set(id, entry);
    }
    setEntries(db, entries);
    for (const { id, entry, section } of students) {
        const listed = roster?.sectionOf(entries.get(id));
        // a move on the board stands until the roster itself moves the student
        if (listed && (section === null || listed !== before?.sectionOf(entry))) setSection(db, id, listed);
    }
    followSections(db);
    followRoster(db, { before, roster: roster ?? undefined }, students, now);
    return roster ? students.filter(({ id }) => !entries.has(id)).map(({ name }) => name) : [];
}
