/** Writes marks: into the roster that an LMS exported, or into a CSV file of our own. */
import type { Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { sumPoints } from "../../course/runner/scoring/score";
import { findColumn, onlyColumn, statedMaximum, type WantedColumn } from "./grade-columns";
import { isBlank, numberIn, valueOf } from "./roster/cells";
import { isName, range } from "./roster/layouts/layout";
import { describe } from "./roster/match";
import type { Roster, RosterStudent } from "./roster/roster";
import { asText, PLAIN_CSV, writeSheet } from "./roster/sheet";

export interface GradebookColumn extends WantedColumn {
    possible: number;
    /** The cells of other students stay as they are. */
    points: ReadonlyMap<RosterStudent, number>;
}

export interface FilledGradebook {
    /** In the roster's own encoding, delimiter and order. */
    bytes: Bytes;
    /** What the instructor should know before importing it; sentences. */
    notes: string[];
}

/** Text never becomes a formula. */
export function writeCsv(rows: readonly (readonly (string | number | undefined)[])[]): Bytes {
    return writeSheet({
        rows: rows.map(row => row.map(cell => (typeof cell === "string" ? asText(cell) : String(cell ?? "")))),
        ...PLAIN_CSV,
    });
}

export interface LessonMarks extends Pick<GradebookColumn, "title" | "possible" | "points"> {
    id: string;
}

export interface ExportOptions {
    /** The existing column for the total. Without it, each lesson that has points gets its own. */
    column?: string | undefined;
    outOf?: number | undefined;
    /** The roster may be weeks old, so none of the grades in it may return to the LMS. */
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
    return fillGradebook(roster, [{ title: column, mustExist: true, outOf, possible, points }], isStale);
}

/** Throws as `findColumn` does. */
export function fillGradebook(roster: Roster, columns: readonly GradebookColumn[], isStale = false): FilledGradebook {
    const { students, pointsRow, roles, required = [], added = {} } = roster;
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
        if (most !== column.possible) notes.push(`Scaled "${header[at]}" from ${column.possible} to ${most} points.`);
        for (const [student, points] of column.points)
            for (const row of student.rows.map(place => rows[place]!)) {
                const before = valueOf(row[at]);
                const cell = written(column.possible === 0 ? points : (points * most) / column.possible);
                const where = `${describe(student)} in "${header[at]}"`;
                if (/^ex(cused|empt)?$/i.test(before)) {
                    notes.push(`Left ${where} excused.`);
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
    const kept = order.filter(at => !isStale || roles[at] || required.includes(at) || filled.has(at));
    if (kept.length < order.length)
        notes.push("Left out the roster's other columns, so that importing this file cannot restore old grades.");
    // an empty cell would not do, since an import can take it as an order to delete the grade
    const hasOldGrade = (student: RosterStudent) =>
        columns.every(({ points }) => !points.has(student)) &&
        student.rows.some(place => [...filled].some(at => /\d/.test(rows[place]![at]!)));
    const outdated = isStale ? students.filter(hasOldGrade) : [];
    notes.push(...outdated.map(student => `Left out ${describe(student)}, who has only an old grade.`));
    const leftOut = new Set(outdated.flatMap(student => student.rows.map(place => rows[place])));
    for (const row of table) row.splice(0, row.length, ...kept.map(at => row[at]!));
    if (roster.header === undefined) rows.splice(first, 0, header);
    return { bytes: writeSheet({ ...roster.sheet, rows: rows.filter(row => !leftOut.has(row)) }), notes };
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
