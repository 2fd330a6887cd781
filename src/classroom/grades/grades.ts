/** The marks of a class, from its hand-ins. */
import { english } from "../../shared/i18n/translate";
import { sumPoints } from "../../course/runner/scoring/score";
import { flagSentences, stepsToDecide, type Decision } from "../hand-in/copy-flags";
import type { Outline } from "../outline/outline";
import { CopyFinder } from "./copies";
import type { Terms } from "./marking/assessment";
import type { LatePolicy } from "./marking/lateness";
import { passKeysIn } from "./marking/mark";
import { commitNote, pointsOf, readMark, type GradedLesson, type Mark } from "./marks";
import { LMS_NAMES, type Lms } from "./roster/layouts/layout";
import { tidy } from "./roster/names";
import { describeRoster, type Roster, type RosterStudent } from "./roster/roster";
import { byName, groupByStudent, type Student } from "./students";
import type { Submissions } from "./submissions/submissions";
import { unreadFiles } from "./unread-files";

export interface Catalog {
    /** The instructor's copy of a lesson, by its id in a hand-in. The same object for the same lesson. */
    find(id: string): GradedLesson | undefined;
    /** In the order of their courses. */
    readonly lessons: readonly GradedLesson[];
    /** `find` and `lessons` leave drills out. */
    isDrill?(id: string): boolean;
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
    /** The rows of marks.csv that are for other work. */
    uncounted?: string[];
    /** What was recognised. `notes`: the same, and what follows from it, as sentences. */
    layouts: { submissions: (Lms | "board")[]; roster: Roster["kind"] | null; notes: string[] };
}

export interface GradeOptions {
    roster?: Roster | undefined;
    /** The lessons that count; those in any hand-in if left out. */
    only?: readonly GradedLesson[] | undefined;
    /** Default: as chosen for the board's export, or else "count". */
    late?: LatePolicy | undefined;
    /** For the commits of a list of git addresses. */
    terms?: Terms | undefined;
    /** Challenges outside exams count as reported instead of being held. Default: as on the board of an export, or else false. */
    countsUnverified?: boolean | undefined;
}

export function gradeClass(submissions: Submissions, own: Catalog, options: GradeOptions = {}): Grades {
    const { damaged, ignored, adjustments: board } = submissions;
    const { roster, late = board?.late ?? "count", countsUnverified = board?.countsUnverified } = options;
    const { catalog, replace } = withOutlines(own, board?.outlines ?? []);
    // a drill earns no mark, and is no evidence of copying
    const isGraded = ({ id }: { id: string }): boolean => catalog.find(id) !== undefined || !own.isDrill?.(id);
    const read = submissions.read.map(one =>
        one.lessons.every(isGraded) ? one : { ...one, lessons: one.lessons.filter(isGraded) },
    );
    const only = options.only?.map(replace);
    const grouped = groupByStudent(read, roster);
    const copies = board?.evidence ? undefined : new CopyFinder(grouped);
    const unread = unreadFiles(submissions, grouped, roster);
    const students = [...new Set([...grouped, ...unread.keys()])].sort(byName).map(student => {
        const result = graded(student, unread.get(student) ?? [], catalog, { only, board, late, terms: options.terms });
        const marks = [...result.marks.values()];
        if (countsUnverified) for (const { evidence } of marks) evidence.counted = passKeysIn(evidence.versions);
        if (copies && student.submissions.length > 0) {
            for (const mark of marks) mark.evidence.flags = copies.flagsOf(student, mark);
            result.notes.push(...copies.movesOf(student));
        }
        const flags = flagSentences(marks.map(({ lesson, evidence }) => ({ name: lesson.id, flags: evidence.flags })));
        return { ...result, flags: [...student.flags, ...flags.map(tidy)] };
    });
    const handed = new Set(read.flatMap(({ lessons }) => lessons.map(({ id }) => catalog.find(id))));
    const matched = new Set(students.map(({ onRoster }) => onRoster));
    return {
        damaged,
        ignored,
        lessons: only ?? catalog.lessons.filter(lesson => handed.has(lesson)),
        students,
        missing: roster?.students.filter(student => !matched.has(student)) ?? [],
        layouts: layoutsOf(submissions, students, options),
    };
}

/** A board's export is marked by the class's outlines, even if the instructor's copy of a lesson has changed or is gone. */
function withOutlines(
    own: Catalog,
    outlines: readonly Outline[],
): { catalog: Catalog; replace: (lesson: GradedLesson) => GradedLesson } {
    const replacements = new Map<GradedLesson, GradedLesson>();
    const gone = new Map<string, GradedLesson>();
    for (const outline of outlines) {
        const lesson = own.find(outline.id);
        const steps = outline.steps.map(step => {
            const { revealed, scheme } = lesson?.steps.find(({ id }) => id === step.id) ?? {};
            return { ...step, revealed, scheme };
        });
        if (lesson) replacements.set(lesson, { ...outline, id: lesson.id, steps });
        else gone.set(outline.id, outline);
    }
    const replace = (lesson: GradedLesson): GradedLesson => replacements.get(lesson) ?? lesson;
    const catalog = {
        find(id: string) {
            const lesson = own.find(id);
            return lesson ? replace(lesson) : gone.get(id);
        },
        get lessons() {
            return [...own.lessons.map(replace), ...gone.values()];
        },
    };
    return { catalog, replace };
}

/** Decides on the student's flagged steps in all lessons. Returns whether there are any. */
export function decideCopies({ marks }: GradedStudent, decision: Decision): boolean {
    const all = [...marks.values()].flatMap(({ evidence }) => evidence.flags);
    for (const { evidence } of marks.values()) {
        const decided = stepsToDecide(evidence.flags, all).map(id => [id, decision] as const);
        evidence.decisions = { ...evidence.decisions, ...Object.fromEntries(decided) };
    }
    return all.length > 0;
}

/** Counts the student's passes as reported, unless a replay fails them. */
export function acceptUnverified({ marks }: GradedStudent): void {
    for (const { evidence } of marks.values()) evidence.accepted = passKeysIn(evidence.versions);
}

function layoutsOf(
    { read, adjustments }: Submissions,
    students: readonly Student[],
    { roster, late = "count" }: GradeOptions,
): Grades["layouts"] {
    const systems = [...new Set(read.flatMap(({ submitter }) => submitter.lms ?? []))];
    const anonymous = read.some(({ submitter }) => submitter.anonymous) ? ", with anonymous marking" : "";
    const typed = students.filter(student => student.isSelfIdentified).length;
    const notes = adjustments
        ? ["The hand-ins are an export of the board, with its overrides and lateness."]
        : [
              systems.length > 0
                  ? `The hand-ins are a download from ${systems.map(lms => LMS_NAMES[lms]).join(" and ")}${anonymous}.`
                  : "No LMS layout was recognised in the hand-ins' file names.",
              ...(typed > 0
                  ? [`${typed} of the students are matched only by a name or ID that they could choose themselves.`]
                  : []),
              ...(late !== "count" &&
              !systems.includes("canvas") &&
              !read.some(({ project }) => project?.commit?.isLate)
                  ? ["Nothing marks any of these hand-ins as late, so --late has no effect."]
                  : []),
          ];
    return {
        submissions: adjustments ? ["board"] : systems,
        roster: roster?.kind ?? null,
        notes: [...notes, ...(roster ? describeRoster(roster) : [])],
    };
}

/** For each lesson, the latest hand-in that has it counts. */
function graded(
    student: Student,
    unread: readonly string[],
    catalog: Catalog,
    { only, ...marking }: Pick<GradeOptions, "only"> & Parameters<typeof readMark>[3],
): GradedStudent {
    const all = new Map<GradedLesson, Mark[]>();
    const problems = [...student.doubts, ...unread];
    const unknown = new Set<string>();
    for (const submission of student.submissions)
        for (const handed of submission.lessons) {
            const lesson = catalog.find(handed.id);
            if (!lesson && !only) unknown.add(tidy(handed.id));
            if (!lesson || only?.includes(lesson) === false) continue;
            const { mark, problem } = readMark(lesson, submission, handed, marking);
            if (problem) problems.push(problem);
            if (mark) all.set(lesson, [...(all.get(lesson) ?? []), mark]);
        }
    if (unknown.size > 0)
        problems.push(`No mark for ${[...unknown].join(", ")}: not among your lessons. Name the course with --course.`);
    const marks = new Map([...all].map(([lesson, found]) => [lesson, found.at(-1)!]));
    const notes = [...student.notes];
    for (const [lesson, found] of all) {
        problems.push(...(found.at(-1)!.submission.project?.notes ?? []));
        const commit = commitNote(found.at(-1)!);
        if (commit !== undefined) notes.push(commit);
        if (found.length === 1) continue;
        const reported = found.map(mark => pointsOf(mark).reported);
        const better =
            Math.max(...reported) > reported.at(-1)!
                ? ` An earlier one reports ${english("{count} {count, plural, one {point} other {points}}", { count: Math.max(...reported) })}.`
                : "";
        const note = `They handed in ${lesson.id} ${found.length} times; the latest counts.${better}`;
        notes.push(note);
        if (better) problems.push(note);
    }
    if ([...marks.values()].some(({ submission }) => submission.submitter.late)) notes.push("Canvas marks it as late.");
    if (marks.size === 0 && problems.length === 0) problems.push("The hand-in has none of the graded lessons.");
    return { ...student, notes, marks, problems };
}

/** undefined if the student has no mark at all, or one that is held. */
export function totalOf({ marks }: GradedStudent): number | undefined {
    const all = [...marks.values()].map(pointsOf);
    return all.length === 0 || all.some(({ held }) => held) ? undefined : sumPoints(all.map(({ points }) => points));
}
