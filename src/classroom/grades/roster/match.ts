/** Finds people on a roster. Where two students could be meant, it matches neither. */
import { foldWords, idKey, nameKey, words } from "./names";
import type { Roster, RosterStudent } from "./roster";

export interface Person {
    /** As they typed them. */
    name: string;
    id?: string | undefined;
    /** Who submitted it, by the LMS or by the name of its folder. It outranks what they typed. */
    submitter?: { name?: string | undefined; lmsId?: string | undefined; folders?: readonly string[] } | undefined;
}

export type Match =
    | { student: RosterStudent }
    | {
          student: undefined;
          /** A sentence. */
          why: string;
      };

/** The student with the id that tells them from others of their name. */
export const describe = ({ name, ids: [id] }: RosterStudent): string =>
    id === undefined || id === name ? name : `${name} (${id})`;

export function matcher({ students }: Pick<Roster, "students">): (person: Person) => Match {
    const ids = index(students, student => student.ids.map(idKey));
    const users = index(students, student => student.ids.flatMap(id => idKey(id).match(/^[^@]+(?=@)/) ?? []));
    const lmsIds = index(students, ({ lmsId }) => (lmsId === undefined ? [] : [idKey(lmsId)]));
    const names = index(students, ({ name }) => [nameKey(name)]);
    // Moodle removes apostrophes from the names of folders
    const joinedKey = (name: string) => nameKey(name.replace(/['’`]/g, ""));
    const joinedNames = index(students, ({ name }) => [joinedKey(name)]);
    const nameWords = index(students, ({ name }) => foldWords(name));

    const byId = (id = "") => ids.get(idKey(id)) ?? users.get(idKey(id)) ?? [];
    const byName = (name: string): RosterStudent[] => {
        const equal = names.get(nameKey(name));
        const typed = words(name).sort().join(" ");
        // "Müller" is not "Muller", but "Muller" may be either
        if (equal && typed !== nameKey(name)) return narrow(equal, one => words(one.name).sort().join(" ") === typed);
        const found = equal ?? joinedNames.get(joinedKey(name));
        if (found) return found;
        // a middle name that one side leaves out
        const parts = foldWords(name);
        return [...new Set(parts.flatMap(part => nameWords.get(part) ?? []))].filter(one => {
            const theirs = foldWords(one.name);
            const [few, many] = parts.length < theirs.length ? [parts, theirs] : [theirs, parts];
            return new Set(few).size > 1 && few.every(part => many.includes(part));
        });
    };

    const byTyped = ({ name, id }: Person): Match => {
        const [named, identified] = [byName(name), id ? byId(id) : ids.get(idKey(name))];
        if (!identified?.length) return only(named);
        const both = identified.filter(one => named.includes(one));
        if (both.length > 0) return only(both);
        if (named.length > 0) return no(`The ID belongs to ${list(identified)}, but the name to ${list(named)}.`);
        // one wrong digit can make a classmate's number
        const plausible = identified.filter(one => !/^\d+$/.test(idKey(id ?? "")) || resembles(one, name));
        return plausible.length > 0
            ? only(plausible)
            : no(`The ID belongs to ${list(identified)}, but the name differs.`);
    };

    const bySubmitter = (person: Person): Match => {
        const { name, lmsId } = person.submitter ?? {};
        if (lmsId !== undefined && lmsIds.size > 0)
            return only(lmsIds.get(idKey(lmsId)) ?? [], `Nobody has the LMS ID ${lmsId}, which is in the file's path.`);
        if (name === undefined) return byTyped(person);
        const submitters = ids.get(idKey(name)) ?? byName(name);
        if (submitters.length > 0) return only(narrow(submitters, one => byId(person.id).includes(one)));
        const typed = byTyped(person);
        // a folder that the LMS did not name may be called anything
        if (!typed.student || lmsId === undefined || resembles(typed.student, name)) return typed;
        return no(`${name} submitted it and is not on the roster; the file names ${describe(typed.student)}.`);
    };

    return person => {
        const found = bySubmitter(person);
        if (found.student) return found;
        const assigned = person.submitter?.folders
            ?.map(folder => ids.get(idKey(folder)))
            .find(some => some?.length === 1);
        return assigned ? only(assigned) : found;
    };
}

function index(students: readonly RosterStudent[], keys: (student: RosterStudent) => string[]) {
    const found = new Map<string, RosterStudent[]>();
    for (const student of students)
        for (const key of new Set(keys(student))) {
            if (!found.has(key)) found.set(key, []);
            found.get(key)!.push(student);
        }
    found.delete("");
    return found;
}

/** Those that pass the test; all, if none does. */
function narrow(students: RosterStudent[], test: (student: RosterStudent) => boolean): RosterStudent[] {
    const passed = students.filter(test);
    return passed.length > 0 ? passed : students;
}

/** Whether the names share a word, or the roster has no name to compare. */
const resembles = (student: RosterStudent, name: string): boolean =>
    student.ids.includes(student.name) || foldWords(name).some(word => foldWords(student.name).includes(word));

const list = (students: readonly RosterStudent[]): string => students.slice(0, 5).map(describe).join(" or ");

const no = (why: string): Match => ({ student: undefined, why });

function only(students: readonly RosterStudent[], nobody = "Nobody has this name or ID."): Match {
    if (students.length === 1) return { student: students[0]! };
    return no(students.length === 0 ? nobody : `Could be ${list(students)}.`);
}
