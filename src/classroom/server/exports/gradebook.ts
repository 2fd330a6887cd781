/** The class's gradebook: a CSV file of our own, or the LMS's export filled in. */
import type { ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import { DrydockError } from "../../../shared/errors";
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import type { Result } from "../../api/model";
import { NOTES_HEADER, type ParsedRequest, type ResponseOf } from "../../api/routes";
import { sumPoints } from "../../../course/runner/scoring/score";
import { headingOf, mayTakePoints, onlyColumn, statedMaximum } from "../../grades/grade-columns";
import { exportMarks, writeCsv } from "../../grades/gradebook";
import { describe } from "../../grades/roster/match";
import { describeRoster, type RosterStudent } from "../../grades/roster/roster";
import { begunLessons, resultOf } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { loadRecord } from "../data/progress";
import { assignments } from "../data/settings";
import { allStudents, type Student } from "../data/students";
import { beginDownload } from "../http/respond";
import { isSelfReported, pointsOf } from "../marks";
import { refusal } from "../refusal";
import type { ClassRoster } from "../roster";

type Options = Omit<ParsedRequest<"board/gradebook">, "lessons"> & { lessons: CatalogLesson[] | undefined };

interface Row {
    student: Student;
    /** In the order of the lessons. */
    results: Result[];
    points: number[];
}

/** Characters of notes in a header. By default, nginx refuses a response whose headers exceed 4 KiB. */
const NOTES_LIMIT = 2_500;

const possibleIn = (lesson: CatalogLesson): number => sumPoints(lesson.steps.map(step => step.points));

function basisOf(results: readonly Result[]): string {
    const steps = results.flatMap(result => Object.values(result.steps));
    if (steps.some(step => step.verdict?.status === "failed" && !step.override)) return "failed verification";
    if (!steps.some(step => step.verdict?.status === "verified")) return "self-reported";
    return steps.some(isSelfReported) ? "partly verified" : "verified";
}

const unverifiedNotes = (student: Student, lesson: CatalogLesson, { steps }: Result): string[] =>
    lesson.challenge && Object.values(steps).some(isSelfReported)
        ? [`${student.name} has steps in ${lesson.title} that are not verified. They count as reported.`]
        : [];

function defaultLessons({ db, catalog }: Classroom, students: readonly Student[]): CatalogLesson[] {
    const assigned = assignments(db).flatMap(({ lesson }) => catalog.lesson(lesson) ?? []);
    const wanted = new Set(
        assigned.length > 0 ? assigned : students.flatMap(({ id }) => begunLessons(db, catalog, id)),
    );
    return catalog.lessons.filter(lesson => wanted.has(lesson));
}

/** Without a note, such a student's 0 would look like work that was never done. */
function versionNotes({ db }: Classroom, student: Student, lesson: CatalogLesson): string[] {
    const graded = loadRecord(db, { student: student.id, lesson: lesson.id });
    const versions = graded ? versionsOf(graded.record) : [];
    const passes = versions.map(({ version, passed }) => ({ version, count: Object.keys(passed).length }));
    const counted = passes.find(({ version }) => version === lesson.version)?.count ?? 0;
    return passes.some(({ count }) => count > counted)
        ? [`${student.name} passed steps of ${lesson.title} in another version of the lesson. They earn no points.`]
        : [];
}

function ownCsv(lessons: readonly CatalogLesson[], rows: readonly Row[], roster: ClassRoster | undefined): Uint8Array {
    const titles = lessons.map(({ id, title }) =>
        lessons.filter(one => one.title === title).length > 1 ? `${title} [${id}]` : title,
    );
    const where = (results: Result[], test: (result: Result) => boolean) =>
        titles.filter((_, index) => test(results[index]!)).join("; ");
    const claimed = new Set(rows.map(({ student }) => student.entry));
    const absent = [...(roster?.students ?? [])].filter(([entry]) => !claimed.has(entry));
    const header = [
        ...["Name", "ID", "Student number in class"],
        ...lessons.map((lesson, index) => `${titles[index]} (${possibleIn(lesson)})`),
        `Total (${sumPoints(lessons.map(possibleIn))})`,
        ...["Late", "Received late, reported on time", "Overridden", "Basis"],
    ];
    const joined = rows.map(({ student, results, points }) => [
        student.name,
        roster?.students.get(student.entry ?? "")?.ids[0],
        student.id,
        ...points,
        sumPoints(points),
        where(results, result => result.lateness === "late"),
        where(results, result => result.lateness === "reported-on-time"),
        where(results, result => Object.values(result.steps).some(step => step.override)),
        basisOf(results),
    ]);
    const missing = absent.map(([, { name, ids }]) => [name, ids[0], ...header.slice(3).map(() => ""), "not joined"]);
    return writeCsv([header, ...joined, ...missing]);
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
        points: new Map(listed.map(row => [entryOf(row)!, row.points[index]!])),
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
        return { bytes, notes: [...unmatched, ...notes] };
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
        const results = lessons.map(lesson => resultOf(db, student.id, lesson));
        rows.push({ student, results, points: results.map(result => pointsOf(result, options)) });
        notes.push(...lessons.flatMap(lesson => versionNotes(room, student, lesson)));
        if (room.canVerify)
            notes.push(...lessons.flatMap((lesson, at) => unverifiedNotes(student, lesson, results[at]!)));
        await nextTurn();
    }
    if (!roster) return { name: "gradebook.csv", bytes: ownCsv(lessons, rows, room.roster), notes };
    const filled = filledRoster(lessons, rows, roster, options);
    const name = roster.file.name.replace(
        /(\.\w+)?$/,
        roster.list.sheet.name === undefined ? "-filled$1" : "-filled.csv",
    );
    return { name, bytes: filled.bytes, notes: [...notes, ...filled.notes] };
}

export async function sendGradebook(room: Classroom, response: ServerResponse, options: Options): Promise<void> {
    const { name, bytes, notes } = await gradebookFile(room, options);
    response.setHeader(NOTES_HEADER, encodeNotes(notes));
    beginDownload(response, name, "text/csv");
    response.end(bytes);
}
