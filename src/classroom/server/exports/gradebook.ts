/** The class's gradebook: a CSV file of our own, or the LMS's export filled in. */
import type { ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import { DrydockError } from "../../../shared/errors";
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import { NOTES_HEADER, type ParsedRequest, type ResponseOf } from "../../api/routes";
import { sumPoints } from "../../../course/runner/scoring/score";
import { headingOf, mayTakePoints, onlyColumn, statedMaximum } from "../../grades/grade-columns";
import { exportMarks, writeCsv } from "../../grades/gradebook";
import {
    isSelfReported,
    markLesson,
    possibleIn,
    reviewLabel,
    type LessonMark,
    type UnverifiedState,
} from "../../grades/marking/mark";
import { describe } from "../../grades/roster/match";
import { describeRoster, shownId, type RosterStudent } from "../../grades/roster/roster";
import { flagSentences } from "../../hand-in/copy-flags";
import { begunLessons, worstLateness } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { loadRecord } from "../data/progress";
import { assignments } from "../data/settings";
import { allStudents, type Student } from "../data/students";
import { evidenceOf } from "../evidence";
import { beginDownload } from "../http/respond";
import { refusal } from "../refusal";
import type { ClassRoster } from "../roster";
import { namedFlags } from "./named-flags";

type Options = Omit<ParsedRequest<"board/gradebook">, "lessons"> & { lessons: CatalogLesson[] | undefined };

interface Row {
    student: Student;
    /** In the order of the lessons. */
    marks: LessonMark[];
    /** Sentences. */
    flags: string[];
}

/** Characters of notes in a header. By default, nginx refuses a response whose headers exceed 4 KiB. */
const NOTES_LIMIT = 2_500;

function basisOf(lessons: readonly CatalogLesson[], marks: readonly LessonMark[]): string {
    const steps = marks.flatMap(mark => mark.steps);
    const label = reviewLabel(steps);
    if (label) return label;
    // a project's failing test refutes no claim
    const claimed = marks.flatMap((mark, at) => (lessons[at]!.project ? [] : mark.steps));
    if (claimed.some(step => step.verdict?.status === "failed" && !step.override)) return "failed verification";
    if (
        !steps.some(
            step =>
                step.verdict &&
                step.verdict.status !== "not-verified" &&
                !(step.override && step.verdict.status === "failed"),
        )
    )
        return "self-reported";
    return steps.some(isSelfReported) ? "partly verified" : "verified";
}

/** One for each student. Where no replay is tried, that would be the whole class, so they are counted. */
function unverifiedNotes(room: Classroom, { title }: CatalogLesson, rows: readonly Row[], at: number): string[] {
    const namesWith = (state: UnverifiedState): string[] =>
        rows.flatMap(({ student, marks }) =>
            marks[at]!.steps.some(({ unverified }) => unverified === state) ? student.name : [],
        );
    const notesOn = (names: string[], outcome: string, isTried = room.classes.verification !== undefined): string[] =>
        (isTried || names.length < 2 ? names.map(name => `${name} has`) : [`${names.length} students have`]).map(
            subject => `${subject} steps in ${title} that are not verified. ${outcome}`,
        );
    return [
        ...notesOn(
            namesWith("held"),
            "The mark is held until a replay confirms them, or you decide under Verification.",
        ),
        ...notesOn(namesWith("accepted"), "They count as reported."),
        ...notesOn(namesWith("counted"), "They count as reported.", false),
    ];
}

function defaultLessons({ db, catalog }: Classroom, students: readonly Student[]): CatalogLesson[] {
    const assigned = assignments(db).flatMap(({ lesson }) => catalog.lesson(lesson) ?? []);
    const wanted = new Set(
        assigned.length > 0 ? assigned : students.flatMap(({ id }) => begunLessons(db, catalog, id)),
    );
    return catalog.lessons.filter(lesson => wanted.has(lesson));
}

/** Without a note, such a student's 0 would look like work that was never done. */
function versionNotes({ db }: Classroom, student: Student, lesson: CatalogLesson, { steps }: LessonMark): string[] {
    const graded = loadRecord(db, { student: student.id, lesson: lesson.id });
    const given = [lesson, ...(lesson.revisions ?? [])].map(({ version }) => version);
    const others = (graded ? versionsOf(graded.record) : []).filter(({ version }) => !given.includes(version));
    const counted = steps.filter(({ passedAt }) => passedAt !== undefined).length;
    return others.some(({ passed }) => Object.keys(passed).length > counted)
        ? [`${student.name} passed steps of ${lesson.title} in another version of the lesson. They earn no points.`]
        : [];
}

function ownCsv(lessons: readonly CatalogLesson[], rows: readonly Row[], roster: ClassRoster | undefined): Uint8Array {
    const titles = lessons.map(({ id, title }) =>
        lessons.filter(one => one.title === title).length > 1 ? `${title} [${id}]` : title,
    );
    const where = (marks: LessonMark[], test: (mark: LessonMark) => boolean) =>
        titles.filter((_, index) => test(marks[index]!)).join("; ");
    const claimed = new Set(rows.map(({ student }) => student.entry));
    const absent = [...(roster?.students ?? [])].filter(([entry]) => !claimed.has(entry));
    const header = [
        ...["Name", "ID", "Student number in class"],
        ...lessons.map((lesson, index) => `${titles[index]} (${possibleIn(lesson)})`),
        `Total (${sumPoints(lessons.map(possibleIn))})`,
        ...["Late", "Received late, reported on time", "Overridden", "Basis"],
    ];
    const idOf = ({ entry }: Student): string | undefined => {
        const listed = roster?.students.get(entry ?? "");
        return listed && shownId(listed);
    };
    const joined = rows.map(({ student, marks }) => [
        student.name,
        idOf(student),
        student.id,
        ...marks.map(({ points, held }) => (held ? undefined : points)),
        marks.some(({ held }) => held) ? undefined : sumPoints(marks.map(({ points }) => points)),
        where(marks, ({ steps }) => worstLateness(steps) === "late"),
        where(marks, ({ steps }) => worstLateness(steps) === "reported-on-time"),
        where(marks, ({ steps }) => steps.some(step => step.override)),
        basisOf(lessons, marks),
    ]);
    const missing = absent.map(([, one]) => [one.name, shownId(one), ...header.slice(3).map(() => ""), "not joined"]);
    const table = [header, ...joined, ...missing];
    if (rows.every(({ flags }) => flags.length === 0)) return writeCsv(table);
    const flags = ["Flags", ...rows.map(row => row.flags.join(" "))];
    return writeCsv(table.map((row, index) => [...row, flags[index]]));
}

function filledRoster(
    lessons: readonly CatalogLesson[],
    rows: readonly Row[],
    roster: ClassRoster,
    { column, outOf }: Options,
): { bytes: Uint8Array; notes: string[] } {
    const entryOf = ({ student }: Row) => roster.students.get(student.entry ?? "");
    const listed = rows.filter(entryOf);
    const marks = lessons.map((lesson, index) => ({
        title: lesson.title,
        id: lesson.id,
        possible: possibleIn(lesson),
        points: new Map(listed.map(row => [entryOf(row)!, row.marks[index]!.points])),
        held: new Set(listed.flatMap(row => (row.marks[index]!.held ? entryOf(row)! : []))),
    }));
    const claimed = new Set(listed.map(entryOf));
    const nameOf = (student: RosterStudent) =>
        roster.list.students.some(one => one !== student && one.name === student.name)
            ? describe(student)
            : student.name;
    const unmatched = [
        ...rows
            .filter(row => !entryOf(row))
            .map(({ student }) => `${student.name} is not on the roster, and is left out.`),
        ...roster.list.students.filter(one => !claimed.has(one)).map(one => `${nameOf(one)} has not joined.`),
    ];
    try {
        const { bytes, notes } = exportMarks(roster.list, marks, { column, outOf, isStale: true });
        return { bytes, notes: [...notes, ...unmatched] };
    } catch (thrown) {
        throw thrown instanceof DrydockError ? refusal("class.bad-request", thrown.message, thrown.advice) : thrown;
    }
}

function encodeNotes(notes: readonly string[]): string {
    const encode = (some: readonly string[]) => encodeURIComponent(JSON.stringify(some));
    let size = 0;
    const fitting = notes.filter(note => (size += encode([note]).length) <= NOTES_LIMIT);
    const left = notes.length - fitting.length;
    return encode(left > 0 ? [...fitting, `And ${left} more.`] : fitting);
}

function rosterOf({ roster }: Classroom): ClassRoster {
    if (roster) return roster;
    throw refusal("class.bad-request", "This class has no roster to fill in.", "Start the class with --roster FILE.");
}

export function rosterColumns(room: Classroom): ResponseOf<"board/roster-columns"> {
    const { list } = rosterOf(room);
    return {
        layout: describeRoster(list),
        columns: list.columns
            .filter(mayTakePoints)
            .map(column => ({ heading: headingOf(list, column), outOf: statedMaximum(column) || null })),
        only: onlyColumn(list) ?? null,
    };
}

export async function gradebookFile(
    room: Classroom,
    options: Options,
): Promise<{ name: string; bytes: Uint8Array; notes: string[] }> {
    const { db } = room;
    const roster = options.format === "roster" ? rosterOf(room) : undefined;
    const students = allStudents(db).sort((one, other) => one.name.localeCompare(other.name));
    const lessons = options.lessons ?? defaultLessons(room, students);
    const rows: Row[] = [];
    const notes: string[] = [];
    for (const student of students) {
        const evidence = lessons.map(lesson => evidenceOf(db, student.id, lesson));
        const marks = lessons.map((lesson, at) => markLesson(lesson, evidence[at]!, { late: options.late }));
        const flags = flagSentences(
            lessons.map(({ title }, at) => ({ name: title, flags: namedFlags(db, evidence[at]!.flags) })),
        );
        rows.push({ student, marks, flags });
        if (marks.some(({ held }) => held === "copy"))
            notes.push(`The mark of ${student.name} is held until you decide under Possible copies.`);
        if (marks.some(({ held }) => held === "unmarked"))
            notes.push(`The mark of ${student.name} is held until all its items are marked, under Marking.`);
        // our own file has a column for them
        if (roster) notes.push(...flags.map(flag => `${student.name}: ${flag}`));
        notes.push(...lessons.flatMap((lesson, at) => versionNotes(room, student, lesson, marks[at]!)));
        await nextTurn();
    }
    notes.push(...lessons.flatMap((lesson, at) => unverifiedNotes(room, lesson, rows, at)));
    if (!roster) return { name: "gradebook.csv", bytes: ownCsv(lessons, rows, room.roster), notes };
    const filled = filledRoster(lessons, rows, roster, options);
    const name = roster.file.name.replace(
        /(\.\w+)?$/,
        roster.list.sheet.name === undefined ? "-filled$1" : "-filled.csv",
    );
    return { name, bytes: filled.bytes, notes: [...filled.notes, ...notes] };
}

export async function sendGradebook(room: Classroom, response: ServerResponse, options: Options): Promise<void> {
    const { name, bytes, notes } = await gradebookFile(room, options);
    response.setHeader(NOTES_HEADER, encodeNotes(notes));
    beginDownload(response, name, "text/csv");
    response.end(bytes);
}
