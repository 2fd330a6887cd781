/** The marks of a class, from its hand-ins. */
import { sumPoints } from "../../course/runner/scoring/score";
import { flagCopies } from "./copies";
import { pointsOf, readMark, type GradedLesson, type Mark } from "./marks";
import { tidy } from "./roster/names";
import type { Roster, RosterStudent } from "./roster/roster";
import { byName, groupByStudent, type Student } from "./students";
import type { Submissions } from "./submissions/submissions";
import { unreadFiles } from "./unread-files";

export interface Catalog {
    /** The instructor's copy of a lesson, by its id in a hand-in. The same object for the same lesson. */
    find(id: string): GradedLesson | undefined;
    /** In the order of their courses. */
    readonly lessons: readonly GradedLesson[];
}

export interface GradedStudent extends Student {
    marks: Map<GradedLesson, Mark>;
    /** Why work that they handed in has no mark, or less than it claims; sentences. */
    problems: string[];
}

export interface Grades extends Pick<Submissions, "damaged" | "ignored"> {
    lessons: GradedLesson[];
    students: GradedStudent[];
    /** On the roster, with no file matched to them. */
    missing: RosterStudent[];
}

export interface GradeOptions {
    roster?: Roster | undefined;
    /** The lessons that count; those in any hand-in if left out. */
    only?: readonly GradedLesson[] | undefined;
}

export function gradeClass(submissions: Submissions, catalog: Catalog, { roster, only }: GradeOptions = {}): Grades {
    const { read, damaged, ignored } = submissions;
    const grouped = groupByStudent(read, roster);
    flagCopies(grouped);
    const unread = unreadFiles(submissions, grouped, roster);
    const students = [...new Set([...grouped, ...unread.keys()])]
        .sort(byName)
        .map(student => graded(student, unread.get(student) ?? [], catalog, only));
    const handed = new Set(read.flatMap(({ lessons }) => lessons.map(({ id }) => catalog.find(id))));
    const matched = new Set(students.map(({ onRoster }) => onRoster));
    return {
        damaged,
        ignored,
        lessons: only ? [...only] : catalog.lessons.filter(lesson => handed.has(lesson)),
        students,
        missing: roster?.students.filter(student => !matched.has(student)) ?? [],
    };
}

/** For each lesson, the latest hand-in that has it counts. */
function graded(
    student: Student,
    unread: readonly string[],
    catalog: Catalog,
    only: GradeOptions["only"],
): GradedStudent {
    const all = new Map<GradedLesson, Mark[]>();
    const problems = [...unread];
    const unknown = new Set<string>();
    for (const submission of student.submissions)
        for (const handed of submission.lessons) {
            const lesson = catalog.find(handed.id);
            if (!lesson && !only) unknown.add(tidy(handed.id));
            if (!lesson || only?.includes(lesson) === false) continue;
            const { mark, problem } = readMark(lesson, submission, handed);
            if (problem) problems.push(problem);
            if (mark) all.set(lesson, [...(all.get(lesson) ?? []), mark]);
        }
    if (unknown.size > 0)
        problems.push(`No mark for ${[...unknown].join(", ")}: not among your lessons. Name the course with --course.`);
    const marks = new Map([...all].map(([lesson, found]) => [lesson, found.at(-1)!]));
    const notes = [...student.notes];
    for (const [lesson, found] of all) {
        if (found.length === 1) continue;
        const reported = found.map(mark => pointsOf(mark).reported);
        const better =
            Math.max(...reported) > reported.at(-1)! ? ` An earlier one reports ${Math.max(...reported)} points.` : "";
        notes.push(`They handed in ${lesson.id} ${found.length} times; the latest counts.${better}`);
    }
    if ([...marks.values()].some(({ submission }) => submission.submitter.late)) notes.push("Canvas marks it as late.");
    if (marks.size === 0 && problems.length === 0) problems.push("The hand-in has none of the graded lessons.");
    return { ...student, notes, marks, problems };
}

/** undefined if the student has no mark at all. */
export const totalOf = ({ marks }: GradedStudent): number | undefined =>
    marks.size === 0 ? undefined : sumPoints([...marks.values()].map(mark => pointsOf(mark).points));
