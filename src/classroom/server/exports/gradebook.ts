/** The class's gradebook: a CSV file of our own, or the LMS's export filled in. */
import type { ServerResponse } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import { DrydockError } from "../../../shared/errors";
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import type { Lateness, Result } from "../../api/model";
import { NOTES_HEADER, type ParsedRequest } from "../../api/routes";
import { sumPoints } from "../../../course/runner/scoring/score";
import { fillGradebook, writeCsv } from "../../grades/gradebook";
import { begunLessons, resultOf } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { loadRecord } from "../data/progress";
import { assignments } from "../data/settings";
import { allStudents, type Student } from "../data/students";
import { beginDownload } from "../http/respond";
import { refusal } from "../refusal";
import type { ClassRoster } from "../roster";

type Options = Omit<ParsedRequest<"board/gradebook">, "lessons"> & { lessons: CatalogLesson[] | undefined };

interface Row {
    student: Student;
    /** In the order of the lessons. */
    results: Result[];
    points: number[];
}

const DROPPED: Record<Options["late"], readonly Lateness[]> = {
    count: [],
    "drop-late": ["late"],
    "drop-received-late": ["late", "reported-on-time"],
};

/** Characters of notes, which travel in a header. */
const NOTES_LIMIT = 6_000;

const possibleIn = (lesson: CatalogLesson): number => sumPoints(lesson.steps.map(step => step.points));

/** An override stands however late the pass was: that is how an instructor grants an extension. */
const pointsOf = (result: Result, late: Options["late"]): number =>
    sumPoints(
        Object.values(result.steps)
            .filter(({ pass, override }) => override || !pass || !DROPPED[late].includes(pass.lateness))
            .map(step => step.earned),
    );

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
        "self-reported",
    ]);
    const missing = absent.map(([, { name, ids }]) => [name, ids[0], ...header.slice(3).map(() => ""), "not joined"]);
    return writeCsv([header, ...joined, ...missing]);
}

function filledRoster(
    lessons: readonly CatalogLesson[],
    rows: readonly Row[],
    roster: ClassRoster,
): { bytes: Uint8Array; notes: string[] } {
    const entryOf = ({ student }: Row) => roster.students.get(student.entry ?? "");
    const listed = rows.filter(entryOf);
    const columns = lessons.map((lesson, index) => ({
        title: lesson.title,
        aliases: [lesson.id],
        possible: possibleIn(lesson),
        points: new Map(listed.map(row => [entryOf(row)!, row.points[index]!])),
    }));
    const claimed = new Set(listed.map(entryOf));
    const unmatched = [
        ...rows
            .filter(row => !entryOf(row))
            .map(({ student }) => `${student.name} is not on the roster, and is left out.`),
        ...roster.list.students.filter(one => !claimed.has(one)).map(({ name }) => `${name} has not joined.`),
    ];
    try {
        const { bytes, notes } = fillGradebook(roster.list, columns);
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

export async function sendGradebook(room: Classroom, response: ServerResponse, options: Options): Promise<void> {
    const { db, roster } = room;
    if (options.format === "roster" && !roster)
        throw refusal(
            "class.bad-request",
            "This class has no roster to fill in.",
            "Start the class with --roster FILE.",
        );
    const students = allStudents(db).sort((one, other) => one.name.localeCompare(other.name));
    const lessons = options.lessons ?? defaultLessons(room, students);
    const rows: Row[] = [];
    const notes: string[] = [];
    for (const student of students) {
        const results = lessons.map(lesson => resultOf(db, student.id, lesson));
        rows.push({ student, results, points: results.map(result => pointsOf(result, options.late)) });
        notes.push(...lessons.flatMap(lesson => versionNotes(room, student, lesson)));
        await nextTurn();
    }
    const filled = options.format === "roster" && roster ? filledRoster(lessons, rows, roster) : undefined;
    response.setHeader(NOTES_HEADER, encodeNotes([...notes, ...(filled?.notes ?? [])]));
    const name = filled && roster ? roster.file.name.replace(/(\.\w+)?$/, "-filled$1") : "gradebook.csv";
    const content = filled?.bytes ?? ownCsv(lessons, rows, roster);
    beginDownload(response, name, "text/csv");
    response.end(content);
}
