/** The roster of a class, with a key for each entry that stays the same when the file is exported again. */
import { personName } from "../api/fields";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { LIMITS } from "../api/limits";
import type { RosterChoice } from "../api/model";
import { valueOf } from "../grades/roster/cells";
import { indexBy } from "../grades/roster/index-by";
import { idKey, nameKey } from "../grades/roster/names";
import { readRoster, shownId, type Roster, type RosterStudent } from "../grades/roster/roster";
import type { ClassDatabase } from "./data/database";
import { rosterFile, rosterSalt, type RosterFile } from "./data/settings";
import { claimedEntries } from "./data/students";
import { hashOf } from "./secrets";
import { sectionIn } from "./sections";

/** Classmates see it, so it is the shortest end of the id that is not a namesake's too. */
function detailOf(student: RosterStudent, namesakes: readonly RosterStudent[]): string {
    const idOf = (one: RosterStudent) => (shownId(one) ?? "").replace(/@.*/, "");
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
    groupOf(entry: string | null | undefined): string | null {
        const parsed = v.safeParse(personName, valueOf(this.students.get(entry ?? "")?.groups[0]));
        return parsed.success ? parsed.output : null;
    }
}

export function storedRoster(db: ClassDatabase): ClassRoster | undefined {
    const file = rosterFile(db);
    return file && new ClassRoster(file, rosterSalt(db), claimedEntries(db));
}
