/** Flags work that two students share. Work from a browser that no classmate used is a move, not a copy. */
import { originsOf, passesOf, type Student } from "./students";
import { indexBy } from "./roster/index-by";
import { tidy } from "./roster/names";

/** One pass in the same millisecond happens by chance in a large class; two do not. */
const EQUAL_TIMES = 2;

const NAMES_SHOWN = 5;

/** Adds to the students' flags and notes. */
export function flagCopies(students: readonly Student[]): void {
    const lessonsOf = ({ submissions }: Student) => submissions.flatMap(({ lessons }) => lessons);
    const ownSeeds = ({ submissions }: Student) => [...new Set(submissions.map(({ seed }) => seed))];
    const times = (student: Student) =>
        lessonsOf(student).flatMap(({ id, progress }) =>
            passesOf(progress).flatMap(({ step, at }) => (typeof at === "number" ? `${at} ${id} ${step}` : [])),
        );
    const owners = indexBy(students, ownSeeds);
    const users = indexBy(students, student => lessonsOf(student).flatMap(originsOf));
    const passers = indexBy(students, times);
    const members = indexBy(students, ({ groups }) => groups);

    for (const student of students) {
        const flagged = new Set([student, ...student.groups.flatMap(group => members.get(group)!)]);
        const others = (found: readonly Student[] = []) => found.filter(one => !flagged.has(one));
        const flag = (found: readonly Student[], sentence: (names: string) => string): void => {
            if (found.length > 0) student.flags.push(sentence(namesOf(found)));
            for (const one of found) flagged.add(one);
        };
        const own = ownSeeds(student);
        for (const seed of own)
            flag(others(owners.get(seed)), names => `Same seed as ${names}: a shared browser profile, or a copy.`);
        for (const seed of new Set(lessonsOf(student).flatMap(originsOf))) {
            if (own.includes(seed)) continue;
            const ids = lessonsOf(student).flatMap(lesson => (originsOf(lesson).includes(seed) ? tidy(lesson.id) : []));
            const work = `Work in ${[...new Set(ids)].join(", ")}`;
            if (owners.has(seed))
                flag(others(owners.get(seed)), names => `${work} comes from the browser of ${names}.`);
            else if (users.get(seed)!.length > 1)
                flag(others(users.get(seed)), names => `${work} comes from the same browser as work of ${names}.`);
            else student.notes.push(`${work} was moved from another browser, which no classmate used.`);
        }
        for (const seed of own)
            flag(others(users.get(seed)), names => `Work from this student's browser was handed in by ${names}.`);
        const equal = new Map<Student, number>();
        for (const time of new Set(times(student)))
            for (const other of others(passers.get(time))) equal.set(other, (equal.get(other) ?? 0) + 1);
        flag(
            [...equal].flatMap(([other, count]) => (count >= EQUAL_TIMES ? other : [])),
            names => `Several steps passed in the same millisecond as those of ${names}.`,
        );
    }
}

function namesOf(students: readonly Student[]): string {
    const names = students.slice(0, NAMES_SHOWN).map(({ name, id }) => (id ? `${name} (${id})` : name));
    return names.join(", ") + (students.length > NAMES_SHOWN ? ` and ${students.length - NAMES_SHOWN} more` : "");
}
