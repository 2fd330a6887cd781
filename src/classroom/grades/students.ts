/** Sorts submissions by student. Two that might be different people stay apart. */
import { SEED } from "../hand-in/origin";
import { describe, matcher } from "./roster/match";
import { foldWords, idKey, nameKey } from "./roster/names";
import type { Roster, RosterStudent } from "./roster/roster";
import type { Submission } from "./submissions/submissions";

export interface Student {
    name: string;
    id: string;
    onRoster: RosterStudent | undefined;
    /** Why they were not found on the roster, if there is one. */
    unmatched: string | undefined;
    /** Oldest first. */
    submissions: Submission[];
    /** Signs of copying, as sentences. */
    flags: string[];
    /** What else the instructor should know. */
    notes: string[];
}

export const newStudent = (name: string, id: string): Student => ({
    name,
    id,
    onRoster: undefined,
    unmatched: undefined,
    submissions: [],
    flags: [],
    notes: [],
});

/** The passes in a progress record that nobody has parsed yet. */
export function passesOf(progress: unknown): { step: string; at: unknown; origin: string | undefined }[] {
    const { passed } = progress as { passed?: unknown };
    return Object.entries(typeof passed === "object" ? (passed ?? {}) : {}).map(([step, pass]) => {
        const { at, origin } = (pass ?? {}) as { at?: unknown; origin?: unknown };
        return { step, at, origin: typeof origin === "string" && SEED.test(origin) ? origin : undefined };
    });
}

/** Of every browser that had a part in the lesson's passes, if known. */
export const originsOf = ({ progress, seeds }: Submission["lessons"][number]): string[] => [
    ...new Set([...passesOf(progress).flatMap(({ origin }) => origin ?? []), ...seeds]),
];

const seedsOf = ({ seed, lessons }: Submission): string[] => [seed, ...lessons.flatMap(originsOf)];

/** Without a roster to ask. A name alone is not enough, since two students may share one. */
function isSamePerson(one: Submission, other: Submission, names: ReadonlyMap<Submission, string>): boolean {
    const [a, b] = [one.submitter.lmsId, other.submitter.lmsId];
    if (a !== undefined && b !== undefined) return a === b;
    if (names.get(one) !== names.get(other)) return false;
    if (one.student.id !== "" && other.student.id !== "") return idKey(one.student.id) === idKey(other.student.id);
    return seedsOf(one).some(seed => seedsOf(other).includes(seed));
}

/** By name. */
export function groupByStudent(submissions: readonly Submission[], roster: Roster | undefined): Student[] {
    const match = roster && matcher(roster);
    const matches = new Map(submissions.map(one => [one, match?.({ ...one.student, submitter: one.submitter })]));
    const names = new Map(submissions.map(one => [one, nameKey(one.student.name)]));
    const accounts = new Map(roster?.students.map(student => [student, new Set<string>()]));
    for (const [{ submitter }, found] of matches)
        if (found?.student && submitter.lmsId !== undefined) accounts.get(found.student)!.add(submitter.lmsId);
    const students: Student[] = [];
    for (const submission of submissions.toSorted(byAge)) {
        const found = matches.get(submission);
        const isShared = found?.student !== undefined && accounts.get(found.student)!.size > 1;
        const onRoster = isShared ? undefined : found?.student;
        let student = students.find(one =>
            onRoster
                ? one.onRoster === onRoster
                : !one.onRoster && one.submissions.every(other => isSamePerson(submission, other, names)),
        );
        if (!student) {
            const { lmsId, name } = submission.submitter;
            student = {
                ...newStudent(
                    onRoster?.name ?? ((lmsId !== undefined && name) || submission.student.name || "(no name)"),
                    onRoster?.ids[0] ?? submission.student.id,
                ),
                onRoster,
                unmatched: found?.student
                    ? isShared
                        ? `Several accounts in the LMS could be ${describe(found.student)}.`
                        : undefined
                    : found?.why,
            };
            students.push(student);
        }
        if (student.submissions.some(({ digest }) => digest === submission.digest)) continue;
        student.submissions.push(submission);
        student.id ||= submission.student.id;
        const named = match?.(submission.student).student;
        if (named && onRoster ? named !== onRoster : isOtherName(student, submission))
            student.flags.push(`${submission.path} was saved under the name ${submission.student.name}.`);
    }
    for (const student of students)
        if (students.some(other => other !== student && !other.id && !student.id && other.name === student.name))
            student.notes.push("Another row has the same name. Nothing shows that they are one student.");
    return students.sort(byName);
}

export const byName = (one: Student, other: Student): number => one.name.localeCompare(other.name, "en");

/** Whether the name in the file has nothing in common with the one that the LMS gave. */
const isOtherName = ({ name }: Student, { student, submitter }: Submission): boolean =>
    submitter.lmsId !== undefined &&
    student.name !== "" &&
    !foldWords(student.name).some(word => foldWords(name).includes(word));

/** The LMS's order where it gives one: the student's clock may be wrong. */
const byAge = (one: Submission, other: Submission): number =>
    (one.submitter.upload ?? 0) - (other.submitter.upload ?? 0) || one.at - other.at;
