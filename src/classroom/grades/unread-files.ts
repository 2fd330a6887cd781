/** Whose files could not be graded: a student who submitted one has not simply failed to hand in. */
import { matcher } from "./roster/match";
import { shownId, type Roster } from "./roster/roster";
import { newStudent, type Student } from "./students";
import type { Submissions } from "./submissions/submissions";

/** Sentences by student. A student on the roster who is not among `students` gets a new entry, without submissions. */
export function unreadFiles(
    { damaged, ignored, submitterOf }: Submissions,
    students: readonly Student[],
    roster: Roster | undefined,
): Map<Student, string[]> {
    const match = roster && matcher(roster);
    const everyone = [...students];
    const ownersOf = (path: string): Student[] => {
        const submitter = submitterOf(path);
        const { lmsId } = submitter;
        const known =
            lmsId === undefined
                ? []
                : students.filter(({ submissions }) => submissions.some(one => one.submitter.lmsId === lmsId));
        const matched = known.length > 0 ? undefined : match?.({ name: "", submitter });
        if (!matched?.student) return known;
        return (matched.group?.members ?? [matched.student]).map(onRoster => {
            if (!everyone.some(one => one.onRoster === onRoster))
                everyone.push({ ...newStudent(onRoster.name, shownId(onRoster) ?? ""), onRoster });
            return everyone.find(one => one.onRoster === onRoster)!;
        });
    };
    const found = new Map<Student, string[]>();
    for (const { path } of damaged) {
        for (const owner of ownersOf(path))
            found.set(owner, [...(found.get(owner) ?? []), `The file ${path} could not be read.`]);
    }
    // other files matter only if there is nothing else, and a zip of a project has many, so one is named
    for (const path of ignored) {
        for (const owner of ownersOf(path))
            if (owner.submissions.length === 0 && !found.has(owner))
                found.set(owner, [`They submitted no hand-in, only other files such as ${path}.`]);
    }
    return found;
}
