/** Sorts submissions by student. Two that might be different people stay apart. */
import { progressSources } from "../hand-in/pass-sources";
import { indexBy } from "./roster/index-by";
import { describe, matcher, type Match } from "./roster/match";
import { foldWords, idKey, nameKey } from "./roster/names";
import { hasName, shownId, type Roster, type RosterStudent } from "./roster/roster";
import type { Submission } from "./submissions/submissions";

export interface Student {
    name: string;
    id: string;
    onRoster: RosterStudent | undefined;
    /** Why they were not found on the roster, if there is one. */
    unmatched: string | undefined;
    /** Oldest first. */
    submissions: Submission[];
    /** Those whose work they are credited with. */
    groups: string[];
    /** Whether a hand-in is theirs only by the name or id that was typed into it. */
    isSelfIdentified: boolean;
    /** Why a hand-in may not be theirs, or not only theirs; sentences. */
    doubts: string[];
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
    groups: [],
    isSelfIdentified: false,
    doubts: [],
    flags: [],
    notes: [],
});

export const fullName = ({ name, id }: Pick<Student, "name" | "id">): string => (id ? `${name} (${id})` : name);

/** Of every browser that had a part in the hand-in. */
const seedsOf = ({ seed, lessons }: Submission): string[] => [
    ...new Set([
        seed,
        ...lessons.flatMap(({ versions, recorded }) =>
            [...progressSources(versions, seed), ...recorded].map(one => one.seed),
        ),
    ]),
];

/** Without a roster to ask. A name alone is not enough, since two students may share one. */
function isSamePerson(one: Submission, other: Submission, names: ReadonlyMap<Submission, string>): boolean {
    const [a, b] = [one, other].map(({ submitter, classNumber }) => submitter.lmsId ?? classNumber);
    if (a !== undefined && b !== undefined) return a === b;
    if (names.get(one) !== names.get(other)) return false;
    if (one.student.id !== "" && other.student.id !== "") return idKey(one.student.id) === idKey(other.student.id);
    return seedsOf(one).some(seed => seedsOf(other).includes(seed));
}

/** A submission with one student whom it may count for. A group's has one for each member. */
interface Claim {
    submission: Submission;
    /** undefined without a roster. */
    match: Match | undefined;
}

/** One student has one account. Where several accounts point to a student, only the best evidence counts. */
function withoutRivals(claims: readonly Claim[]): Claim[] {
    const keyOf = ({ match, submission }: Claim) =>
        match?.student && submission.submitter.lmsId !== undefined
            ? `${match.student.rows[0]} ${match.group?.name}`
            : "";
    const rank = ({ match }: Claim) => (match?.student ? ["typed", "name", "id"].indexOf(match.by) : 0);
    const rivals = indexBy(claims, claim => [keyOf(claim)]);
    return claims.map(claim => {
        const { match, submission } = claim;
        const isRival = (other: Claim) =>
            other.submission.submitter.lmsId !== submission.submitter.lmsId && rank(other) >= rank(claim);
        if (!match?.student || match.by === "id" || !rivals.get(keyOf(claim))?.some(isRival)) return claim;
        const why = `Several accounts in the LMS could be ${match.group?.name ?? describe(match.student)}.`;
        return { submission, match: { student: undefined, why } };
    });
}

/** By name. */
export function groupByStudent(submissions: readonly Submission[], roster: Roster | undefined): Student[] {
    const find = roster && matcher(roster);
    const names = new Map(submissions.map(one => [one, nameKey(one.student.name)]));
    const claims = submissions
        .toSorted((one, other) => one.at - other.at)
        .flatMap((submission): Claim[] => {
            const match = find?.({ ...submission.student, submitter: submission.submitter });
            if (!match?.student || !match.group) return [{ submission, match }];
            return match.group.members.map(student => ({ submission, match: { ...match, student } }));
        });
    const students: Student[] = [];
    for (const { submission, match } of withoutRivals(claims)) {
        const onRoster = match?.student;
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
                    (onRoster && shownId(onRoster)) ?? "",
                ),
                onRoster,
                unmatched: match?.student ? undefined : match?.why,
            };
            students.push(student);
        }
        student.submissions.push(submission);
        const { group, doubt, by } = match?.student ? match : {};
        if (doubt !== undefined) addOnce(student.doubts, doubt);
        student.isSelfIdentified ||= by === "typed" && !submission.project;
        const named = find?.(submission.student).student;
        if (group) addOnce(student.groups, group.name);
        else student.id ||= submission.student.id;
        const isOther = group
            ? named && !group.members.includes(named) && !named.groups.includes(group.group)
            : named && onRoster
              ? named !== onRoster
              : (onRoster ? hasName(onRoster) : !roster) && isOtherName(student, submission);
        if (isOther && !submission.project)
            student.flags.push(`${submission.path} was saved under the name ${submission.student.name}.`);
    }
    for (const student of students) {
        student.submissions = inOrder(student.submissions);
        student.notes.push(...student.groups.map(group => `Credited with the work of the group ${group}.`));
        if (student.isSelfIdentified && hasUnrelatedVersions(student.submissions))
            student.doubts.push(
                "Hand-ins of one lesson from unrelated browsers have this name. Check that all are theirs.",
            );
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

/** By the LMS's order if it gives one for all: the student's clock may be wrong. */
function inOrder(byClock: readonly Submission[]): Submission[] {
    const sorted = byClock.every(({ submitter }) => submitter.upload !== undefined)
        ? byClock.toSorted((one, other) => one.submitter.upload! - other.submitter.upload!)
        : byClock;
    // the same file again changes nothing, and must not make it late
    return sorted.filter(({ digest }, at) => digest !== sorted[at - 1]?.digest);
}

const hasUnrelatedVersions = (submissions: readonly Submission[]): boolean =>
    [...indexBy(submissions, ({ lessons }) => lessons.map(({ id }) => id)).values()].some(versions =>
        versions.some(one => !seedsOf(one).some(seed => seedsOf(versions.at(-1)!).includes(seed))),
    );

function addOnce(list: string[], item: string): void {
    if (!list.includes(item)) list.push(item);
}
