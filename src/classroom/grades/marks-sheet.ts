/** The spreadsheet in which staff mark written answers, reports, and tests that need review. `grades` writes it, and reads it back. */
import { createHash } from "node:crypto";
import type { Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { writeCsv } from "./gradebook";
import type { GradedStudent } from "./grades";
import { countedIn } from "./marking/mark";
import { pointsOf, type Mark } from "./marks";
import { headingKey, numberIn, valueOf } from "./roster/cells";
import { readSheet } from "./roster/sheet";
import { fullName } from "./students";

export const MARKS_FILE = "marks.csv";

const COLUMNS = ["Student", "Lesson", "Item", "To review", "Out of", "Points", "Comment", "Key"] as const;
type Row = Record<(typeof COLUMNS)[number], string>;

const mistake = (message: string): DrydockError =>
    new DrydockError("grades.marks-unreadable", message, `Correct ${MARKS_FILE}. It was not changed.`);

/** With its lines and quotation marks, but without the apostrophe that kept it from being a formula. */
const commentIn = (cell: string): string =>
    cell
        .replace(/\r\n?/g, "\n")
        .replace(/[^\P{Cc}\n\t]/gu, "")
        .trim()
        .replace(/^'(?=[=+\-@])/, "");

const answersIn = ({ lesson, evidence }: Mark, step: string): string[] =>
    (lesson.steps.find(({ id }) => id === step)?.written ?? []).map(
        question => countedIn(lesson, evidence).progress.answers[question] ?? "",
    );

/** It changes with the work, so that no mark passes to a later attempt. The letter keeps a spreadsheet from reading a number. */
function keyOf(student: GradedStudent, mark: Mark, step: string): string {
    const work = mark.lesson.project ? mark.submission.digest : answersIn(mark, step);
    const owner = student.groups[0] ?? fullName(student);
    return `k${createHash("sha256")
        .update(JSON.stringify([owner, mark.lesson.id, step, work]))
        .digest("hex")
        .slice(0, 16)}`;
}

/** Those of a board's export are marked on the board. */
const itemsOf = (students: readonly GradedStudent[]) =>
    students.flatMap(student =>
        [...student.marks.values()]
            .filter(({ arrivals }) => !arrivals)
            .flatMap(mark =>
                pointsOf(mark).steps.map(step => ({ student, mark, step, key: keyOf(student, mark, step.id) })),
            ),
    );

export class MarksSheet {
    /** By key. */
    readonly #filled = new Map<string, Row>();

    /** `saved`: as staff left it. Throws "grades.marks-unreadable", and as `readSheet` does. */
    constructor(saved: Uint8Array | undefined) {
        if (!saved) return;
        const { rows } = readSheet(saved);
        // Numbers writes the table's name above the header
        const at = rows.findIndex(row => row.some(cell => headingKey(cell) === "key"));
        const header = rows[at]?.map(headingKey) ?? [];
        const missing = COLUMNS.findLast(column => !header.includes(headingKey(column)));
        if (missing) throw mistake(`${MARKS_FILE} has no column "${missing}".`);
        for (const cells of rows.slice(at + 1)) {
            const row = Object.fromEntries(
                COLUMNS.map(column => {
                    const cell = cells[header.indexOf(headingKey(column))] ?? "";
                    return [column, column === "Comment" ? commentIn(cell) : valueOf(cell)];
                }),
            ) as Row;
            if (row.Points === "" && row.Comment === "") continue;
            const where = `In ${MARKS_FILE}, ${row.Student}, ${row.Item}`;
            if (this.#filled.has(row.Key)) throw mistake(`${where} has the same key as another row.`);
            if (row.Points !== "" && !(numberIn(row.Points) >= 0 && numberIn(row.Points) <= numberIn(row["Out of"])))
                throw mistake(
                    `${where} has "${row.Points}" for its points, which must be a number from 0 to ${row["Out of"]}.`,
                );
            this.#filled.set(row.Key, row);
        }
    }

    applyTo(students: readonly GradedStudent[]): void {
        for (const { mark, step, key } of itemsOf(students)) {
            const { Points: points = "", Comment: text = "" } = this.#filled.get(key) ?? {};
            if (points !== "")
                mark.evidence.assessment = {
                    marks: { ...mark.evidence.assessment?.marks, [step.id]: numberIn(points) },
                };
            if (text !== "") mark.comments = { ...mark.comments, [step.id]: [{ text }] };
        }
    }

    /** undefined if nothing needs a mark. Rows for other work stay at the end, so that nothing typed is lost. */
    write(students: readonly GradedStudent[]): Bytes | undefined {
        const rows = new Map<string, Row>();
        for (const { student, mark, step, key } of itemsOf(students).filter(
            one => one.step.unmarked ?? this.#filled.has(one.key),
        ))
            rows.set(key, {
                Student: student.groups[0] ?? fullName(student),
                Lesson: mark.lesson.title,
                Item: mark.run?.items[step.id]?.title ?? step.title,
                "To review": mark.lesson.project
                    ? (step.verdict?.why ?? mark.submission.path)
                    : answersIn(mark, step.id).join("\n\n"),
                "Out of": String(step.possible),
                Points: this.#filled.get(key)?.Points ?? "",
                Comment: this.#filled.get(key)?.Comment ?? "",
                Key: key,
            });
        for (const [key, row] of this.#filled)
            if (!rows.has(key))
                rows.set(key, {
                    ...row,
                    "To review": "Not counted: this work has changed, or is not among those marked.",
                });
        return rows.size === 0
            ? undefined
            : writeCsv([COLUMNS, ...[...rows.values()].map(row => COLUMNS.map(column => row[column]))]);
    }
}
