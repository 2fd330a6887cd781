/** The roster of a class, with a key for each entry that stays the same when the file is exported again. */
import { personName } from "../api/fields";
import { setTeam } from "./projects/data/teams";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { LIMITS } from "../api/limits";
import type { RosterChoice } from "../api/model";
import { valueOf } from "../grades/roster/cells";
import { indexBy } from "../grades/roster/index-by";
import { matcher } from "../grades/roster/match";
import { idKey, nameKey } from "../grades/roster/names";
import { readRoster, type Roster, type RosterStudent } from "../grades/roster/roster";
import type { ClassDatabase } from "./data/database";
import { rosterFile, rosterSalt, setRosterFile, type RosterFile } from "./data/settings";
import { allStudents, claimedEntries, setEntries, setSection, type Student } from "./data/students";
import { hashOf } from "./secrets";
import { sectionIn } from "./sections";

/** Classmates see it, so it is the shortest end of the id that is not a namesake's too. */
function detailOf(student: RosterStudent, namesakes: readonly RosterStudent[]): string {
    const idOf = ({ ids }: RosterStudent) => (ids.find(id => !id.includes("@")) ?? ids[0] ?? "").replace(/@.*/, "");
    const id = idOf(student);
    for (let length = 2; length < id.length + 2; length++)
        if (id && namesakes.every(one => one === student || !idOf(one).endsWith(id.slice(-length))))
            return `ID ends in ${id.slice(-length)}`;
    return `row ${student.rows[0]! + 1} of the roster`;
}

export class ClassRoster {
    readonly list: Roster;
    /** By entry. */
    readonly students = new Map<string, RosterStudent>();
    readonly choices: RosterChoice[];

    /**
     * `salt` keeps classmates from finding a student's id by hashing guesses. `claimed`: the entries that students hold in
     * this file. Throws as `readRoster` does.
     */
    constructor(
        readonly file: RosterFile,
        salt: string,
        claimed: ReadonlySet<string> = new Set(),
    ) {
        this.list = readRoster(file.content);
        if (this.list.students.length > LIMITS.students)
            throw new DrydockError(
                "class.roster-too-long",
                `The roster lists ${this.list.students.length} students; a class has at most ${LIMITS.students}.`,
                "Split it, and run each part as a class with its own --data.",
            );
        const keyOf = (identity: string, repeat = 0) => hashOf(`${salt}\0${identity}\0${repeat}`).slice(0, 16);
        const byName = new Map<string, RosterStudent[]>();
        for (const student of this.list.students) {
            const name = nameKey(student.name);
            byName.set(name, [...(byName.get(name) ?? []), student]);
            const identity = student.ids[0] === undefined ? name : idKey(student.ids[0]);
            let repeat = 0;
            while (this.students.has(keyOf(identity, repeat))) repeat++;
            this.students.set(keyOf(identity, repeat), student);
        }
        // An earlier release may have taken another cell of the row for the student's id.
        const lost = [...claimed].filter(entry => !this.students.has(entry));
        const unclaimed = lost.length === 0 ? [] : [...this.students].filter(([entry]) => !claimed.has(entry));
        const earlier = indexBy(unclaimed, ([, { name, rows }]) =>
            [nameKey(name), ...this.list.sheet.rows[rows[0]!]!.map(cell => idKey(valueOf(cell)))].map(identity =>
                keyOf(identity),
            ),
        );
        for (const entry of lost) {
            const [found, ...others] = earlier.get(entry) ?? [];
            if (found && others.length === 0 && this.students.delete(found[0])) this.students.set(entry, found[1]);
        }
        this.choices = [...this.students].map(([entry, student]) => {
            const namesakes = byName.get(nameKey(student.name))!;
            const name = student.name.slice(0, LIMITS.name);
            return { entry, name, ...(namesakes.length > 1 && { detail: detailOf(student, namesakes) }) };
        });
    }

    sectionOf(entry: string | null | undefined): string | null {
        const student = this.students.get(entry ?? "");
        return student ? sectionIn(this.list, student) : null;
    }

    /** Their first group. */
    teamOf(entry: string | null | undefined): string | null {
        const parsed = v.safeParse(personName, valueOf(this.students.get(entry ?? "")?.groups[0]));
        return parsed.success ? parsed.output : null;
    }
}

/** For those whose team nothing has decided: they have just joined, or did so before there were teams. Inside a `write`. */
export function takeTeams(db: ClassDatabase, roster: ClassRoster | undefined, students: readonly Student[]): void {
    for (const { id, entry, team } of students)
        if (team === null && roster?.teamOf(entry)) setTeam(db, id, roster.teamOf(entry), undefined);
}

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
        const team = roster?.teamOf(entries.get(id));
        if (team && team !== before?.teamOf(entry)) setTeam(db, id, team, now);
        const listed = roster?.sectionOf(entries.get(id));
        // a move on the board stands until the roster itself moves the student
        if (listed && (section === null || listed !== before?.sectionOf(entry))) setSection(db, id, listed);
    }
    return roster ? students.filter(({ id }) => !entries.has(id)).map(({ name }) => name) : [];
}

export function storedRoster(db: ClassDatabase): ClassRoster | undefined {
    const file = rosterFile(db);
    return file && new ClassRoster(file, rosterSalt(db), claimedEntries(db));
}
