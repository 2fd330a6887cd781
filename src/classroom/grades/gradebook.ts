/** Writes marks: into the roster that an LMS exported, or into a CSV file of our own. */
import type { Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { english } from "../../shared/i18n/translate";
import { sumPoints } from "../../course/runner/scoring/score";
import { findColumn, onlyColumn, statedMaximum, type WantedColumn } from "./grade-columns";
import { leftOutNotes, optionNotes } from "./import-notes";
import { isBlank, numberIn, valueOf } from "./roster/cells";
import { isName, range } from "./roster/layouts/layout";
import { describe } from "./roster/match";
import type { Roster, RosterStudent } from "./roster/roster";
import { asText, PLAIN_CSV, writeSheet } from "./roster/sheet";

export interface GradebookColumn extends WantedColumn {
    possible: number;
    points: ReadonlyMap<RosterStudent, number>;
    /** Students whose mark is not written, even if it is in `points`. */
    held?: ReadonlySet<RosterStudent>;
}

export interface FilledGradebook {
    /** In the roster's own encoding, delimiter and order. */
    bytes: Bytes;
    /** What the instructor should know before importing it; sentences. */
    notes: string[];
    /** One file for each column, with the marks of students who lack one in another column. None if `isStale`. */
    extra: { name: string; bytes: Bytes }[];
}

/** Text never becomes a formula. */
export function writeCsv(rows: readonly (readonly (string | number | undefined)[])[]): Bytes {
    return writeSheet({
        rows: rows.map(row => row.map(cell => (typeof cell === "string" ? asText(cell) : String(cell ?? "")))),
        ...PLAIN_CSV,
    });
}

export interface LessonMarks extends Pick<GradebookColumn, "title" | "possible" | "points" | "held"> {
    id: string;
}

export interface ExportOptions {
    /** The existing column for the total. Without it, each lesson that has points gets its own. */
    column?: string | undefined;
    outOf?: number | undefined;
    /** For the board: its roster may be weeks old, even if it is a plain list, and it downloads a single file. */
    isStale?: boolean;
}

/** How the board and `grades` both fill in a roster. Throws "gradebook.no-points", and as `findColumn` does. */
export function exportMarks(
    roster: Roster,
    lessons: readonly LessonMarks[],
    { column = onlyColumn(roster), outOf, isStale }: ExportOptions,
): FilledGradebook {
    if (column === undefined) {
        const columns = lessons
            .filter(({ possible }) => possible > 0)
            .map(({ id, ...lesson }) => ({ ...lesson, aliases: [id], outOf }));
        return fillGradebook(roster, columns, isStale);
    }
    const possible = sumPoints(lessons.map(lesson => lesson.possible));
    const points = new Map<RosterStudent, number>();
    for (const [student, earned] of lessons.flatMap(lesson => [...lesson.points]))
        points.set(student, sumPoints([points.get(student) ?? 0, earned]));
    if (possible === 0 && points.size > 0)
        throw new DrydockError(
            "gradebook.no-points",
            `These lessons have no points to put into "${column}".`,
            "Choose lessons that have points.",
        );
    const held = new Set(lessons.flatMap(lesson => [...(lesson.held ?? [])]));
    return fillGradebook(roster, [{ title: column, mustExist: true, outOf, possible, points, held }], isStale);
}

const hasMark = (student: RosterStudent, { points, held }: GradebookColumn): boolean =>
    points.has(student) && !held?.has(student);

/**
 * An import takes an empty cell as an order to delete the grade, and an old grade replaces a newer one. So a file for an
 * LMS has only the filled columns, and only rows with a mark in all of them. Throws as `findColumn` does.
 */
export function fillGradebook(roster: Roster, columns: readonly GradebookColumn[], isStale = false): FilledGradebook {
    const { students, roles, required = [] } = roster;
    const sheet = fillSheet(roster, columns);
    const { order, filled, excused } = sheet;
    const marksOf = (student: RosterStudent) => columns.filter(column => hasMark(student, column)).length;
    const isComplete = (student: RosterStudent) => marksOf(student) > 0 && marksOf(student) === columns.length;
    const isHeld = (student: RosterStudent) => columns.some(({ held }) => held?.has(student));
    const held = students.filter(isHeld);

    if (roster.kind === "list" && !isStale) {
        const notes = [...sheet.notes, ...held.map(student => `Left out the held marks of ${describe(student)}.`)];
        if (!students.every(isComplete))
            notes.push("Do not import this list into an LMS: its cells without a mark could erase grades there.");
        return { bytes: sheet.write(order, []), notes, extra: [] };
    }

    const isKept = (at: number) => roles[at] !== undefined || required.includes(at);
    /** `places`: of the filled columns that the file has. */
    const file = (places: readonly number[], listed: readonly RosterStudent[]): Bytes => {
        const wanted = new Set(listed.filter(student => !places.every(at => excused.get(student)?.has(at))));
        const others = students.filter(student => !wanted.has(student)).flatMap(({ rows }) => rows);
        return sheet.write(
            order.filter(at => isKept(at) || places.includes(at)),
            [...others, ...roster.skipped, ...roster.testUsers],
        );
    };
    const partial = students.filter(student => marksOf(student) > 0 && !isComplete(student));
    const extra = (isStale ? [] : columns)
        .map((column, index) => ({ at: filled[index]!, listed: partial.filter(student => hasMark(student, column)) }))
        .filter(({ listed }) => listed.length > 0)
        .map(({ at, listed }, index) => ({ name: `gradebook-part-${index + 2}.csv`, bytes: file([at], listed) }));
    const unmarked = students.filter(student => marksOf(student) === 0 && !isHeld(student));
    const remedy = isStale ? "export one lesson at a time" : `also import ${extra.map(({ name }) => name).join(", ")}`;
    const notes = [
        ...optionNotes(roster),
        ...leftOutNotes(held, "with a held mark"),
        ...leftOutNotes(unmarked, "without a mark, so that the import erases no grade"),
        ...leftOutNotes(partial, `with a mark in only some lessons (for those marks, ${remedy})`),
        ...sheet.notes,
    ];
    if (order.some(at => !isKept(at) && !filled.includes(at)))
        notes.push("Left out the roster's other columns, so that importing this file cannot restore old grades.");
    return { bytes: file(filled, students.filter(isComplete)), notes, extra };
}

interface FilledSheet {
    notes: string[];
    /** The places of all columns, with the added ones where the LMS expects them. */
    order: number[];
    /** The place of each wanted column. */
    filled: number[];
    /** The places of the cells that were left excused. */
    excused: Map<RosterStudent, Set<number>>;
    /** `leftOut`: places in the roster's rows. */
    write(columns: readonly number[], leftOut: readonly number[]): Bytes;
}

function fillSheet(roster: Roster, columns: readonly GradebookColumn[]): FilledSheet {
    const { students, pointsRow, roles, added = {} } = roster;
    const rows = roster.sheet.rows.map(row => row.map((cell, column) => harmless(cell, roles[column])));
    const first = students[0]!.rows[0]!;
    const header = roster.header === undefined ? ownHeader(roster) : rows[roster.header]!;
    const isOfTable = (row: string[], at: number) => at >= (roster.header ?? first) && row.join("").trim() !== "";
    const table = [...new Set([header, ...rows.filter(isOfTable)])];
    const width = table.reduce((most, row) => Math.max(most, row.length), 0);
    for (const row of table) while (row.length < width) row.push("");
    const mark = decimalMark(roster);
    const written = (points: number) => String(Math.round(points * 100) / 100).replace(".", mark);
    const possibleRow = pointsRow === undefined ? undefined : rows[pointsRow]!;
    const notes: string[] = [];
    const filled = new Set<number>();
    const excused = new Map<RosterStudent, Set<number>>();

    for (const column of columns) {
        const found = findColumn(roster, column, filled);
        const at = found?.at ?? header.length;
        const stated = found ? statedMaximum(found) : added.outOf;
        const most = column.outOf ?? stated ?? column.possible;
        filled.add(at);
        if (!found) {
            const isRepeated = columns.find(({ title }) => title === column.title) !== column;
            const title = isRepeated ? `${column.title} ${column.aliases?.[0] ?? at}` : column.title;
            for (const row of table) row.push("");
            header[at] = asText(title + (added.suffix ?? ""));
            if (possibleRow) possibleRow[at] = written(most);
            notes.push(`Added the column "${header[at]}", out of ${most}. ${added.advice ?? ""}`.trim());
        } else if (stated === undefined && column.outOf === undefined) {
            notes.push(
                `Wrote points out of ${most} into "${header[at]}", unscaled: no maximum was found in the roster. If the column has another, give it (--out-of).`,
            );
        } else if (stated && stated !== most) {
            notes.push(`The roster says that "${header[at]}" is out of ${stated}, but you gave ${most}.`);
        }
        if (most !== column.possible)
            notes.push(
                `Scaled "${header[at]}" from ${column.possible} to ${english("{count} {count, plural, one {point} other {points}}", { count: most })}.`,
            );
        for (const [student, points] of [...column.points].filter(([one]) => hasMark(one, column)))
            for (const row of student.rows.map(place => rows[place]!)) {
                const before = valueOf(row[at]);
                const cell = written(column.possible === 0 ? points : (points * most) / column.possible);
                const where = `${describe(student)} in "${header[at]}"`;
                if (/^ex(cused|empt)?$/i.test(before)) {
                    notes.push(`Left ${where} excused.`);
                    excused.set(student, new Set(excused.get(student)).add(at));
                    continue;
                }
                // Blackboard writes a status such as "Needs Grading" where there is no grade yet
                const isGrade = roster.kind === "blackboard" ? /\d/.test(before) : !isBlank(before);
                if (isGrade && numberIn(before) !== numberIn(cell))
                    notes.push(`Replaced ${before} with ${cell} for ${where}.`);
                row[at] = cell;
            }
    }

    const order = range(0, width).toSpliced(added.before ?? width, 0, ...range(width, header.length));
    const write: FilledSheet["write"] = (places, leftOut) => {
        const [inTable, omitted] = [new Set(table), new Set(leftOut.map(place => rows[place]))];
        const kept = (roster.header === undefined ? rows.toSpliced(first, 0, header) : rows)
            .filter(row => !omitted.has(row))
            .map(row => (inTable.has(row) ? places.map(at => row[at]!) : row));
        return writeSheet({ ...roster.sheet, rows: kept });
    };
    return { notes, order, filled: [...filled], excused, write };
}

/** Students choose their own names in many systems. Ids and numbers must go back unchanged, and ="007" is only text. */
function harmless(cell: string, role: Roster["roles"][number]): string {
    if (/^="[^"]*"$/.test(cell)) return cell;
    return isName(role) || /^\s*=|[(|!]/.test(cell) ? asText(cell) : cell;
}

const OWN_HEADINGS = { name: "Name", first: "Name, part 1", last: "Name, part 2", email: "Email", id: "ID" };

const ownHeader = ({ roles }: Roster): string[] => roles.map(role => (role ? OWN_HEADINGS[role] : ""));

/** As the roster's own numbers have it. Without any, semicolons are the sign of a decimal comma. */
function decimalMark({ sheet: { rows, delimiter }, roles }: Roster): string {
    const cells = rows.flatMap(row => row.filter((_, column) => roles[column] === undefined));
    const count = (pattern: RegExp) => cells.filter(cell => pattern.test(cell.trim())).length;
    const [commas, points] = [count(/^\d+,\d\d?( ?%)?$/), count(/^\d+\.\d\d?( ?%)?$/)];
    return commas > points || (commas === points && delimiter === ";") ? "," : ".";
}
