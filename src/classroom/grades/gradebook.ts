/** Writes marks: into the roster that an LMS exported, or into a CSV file of our own. */
import type { Bytes } from "../../shared/bytes/bytes";
import { suggestion } from "../../shared/text/closest";
import { DrydockError } from "../../shared/errors";
import { describe } from "./roster/match";
import { foldWords } from "./roster/names";
import type { Roster, RosterStudent } from "./roster/roster";
import { asText, writeSheet } from "./roster/sheet";

export interface GradebookColumn {
    /** The export's column with this title is filled in; without one, a column is added. */
    title: string;
    /** Other titles that count as the same, such as the lesson's id. */
    aliases?: readonly string[];
    /** Refuse to add the column: the instructor has named an existing one. */
    mustExist?: boolean;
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

/** UTF-8 with a BOM, which Excel needs to read accents. Text never becomes a formula. */
export function writeCsv(rows: readonly (readonly (string | number | undefined)[])[]): Bytes {
    return writeSheet({
        rows: rows.map(row => row.map(cell => (typeof cell === "string" ? asText(cell) : String(cell ?? "")))),
        delimiter: ",",
        preamble: "",
        newline: "\r\n",
        encoding: { name: "utf-8", bom: true },
    });
}

/** Throws "gradebook.no-column", "gradebook.equal-columns" or "gradebook.bad-maximum". */
export function fillGradebook(roster: Roster, columns: readonly GradebookColumn[]): FilledGradebook {
    const { students, pointsRow, roles } = roster;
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
    const filled = new Set<string>();

    for (const column of columns) {
        let at = findColumn(header, roles, column, filled);
        const exists = at !== undefined;
        if (at === undefined) {
            // Canvas expects its computed columns last
            const computed = possibleRow?.findIndex(cell => /^\(read only\)$/i.test(cell.trim())) ?? -1;
            at = computed < 0 ? header.length : computed;
            for (const row of table) row.splice(at, 0, "");
            header[at] = asText(
                filled.has(column.title) ? `${column.title} ${column.aliases?.[0] ?? at}` : column.title,
            );
            if (possibleRow) possibleRow[at] = written(column.possible);
            notes.push(`Added the column "${header[at]}", out of ${column.possible}.`);
        }
        filled.add(header[at]!);
        const stated = maximumOf(
            roster,
            header,
            at,
            possibleRow ? [possibleRow] : students.map(one => rows[one.rows[0]!]!),
        );
        const most = stated ?? column.possible;
        if (exists && stated === undefined)
            notes.push(
                `Wrote points out of ${most} into "${header[at]}". The roster gives no maximum to scale them to.`,
            );
        if (most !== column.possible) notes.push(`Scaled "${header[at]}" from ${column.possible} to ${most} points.`);
        for (const [student, points] of column.points)
            for (const row of student.rows.map(place => rows[place]!)) {
                const before = row[at]!.trim();
                const cell = written(column.possible === 0 ? points : (points * most) / column.possible);
                const where = `${describe(student)} in "${header[at]}"`;
                if (/^ex(cused)?$/i.test(before)) {
                    notes.push(`Left ${where} excused.`);
                    continue;
                }
                if (!/^-?$/.test(before) && numberIn(before) !== numberIn(cell))
                    notes.push(`Replaced ${before} with ${cell} for ${where}.`);
                row[at] = cell;
            }
    }
    if (roster.header === undefined) rows.splice(first, 0, header);
    return { bytes: writeSheet({ ...roster.sheet, rows }), notes };
}

/** Students choose their own names in many systems. Ids and numbers must go back unchanged, and ="007" is only text. */
function harmless(cell: string, role: Roster["roles"][number]): string {
    if (/^="[^"]*"$/.test(cell)) return cell;
    const isName = role === "name" || role === "first" || role === "last";
    return isName || /^\s*=|[(|!]/.test(cell) ? asText(cell) : cell;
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

/** "1,000.00" and "1.000,00" are both a thousand: the last mark is the decimal one, unless three digits follow it. */
function numberIn(cell: string): number {
    const digits = cell.normalize("NFKC").replace(/[\s%'’]|(?<=[1-9]\d{0,2})[.,](?=\d{3}(?![\dEe]))/g, "");
    return digits === "" ? Number.NaN : Number(digits.replace(",", "."));
}

/** The points that the export's column is out of, if the export says so. */
function maximumOf(roster: Roster, header: string[], at: number, rows: readonly string[][]): number | undefined {
    if (/\(percentage\)$/i.test(header[at]!.trim())) return 100;
    const isGrade = roster.kind === "moodle-worksheet" && key(header[at]!) === "grade";
    const place = isGrade ? header.findIndex(cell => key(cell) === "maximum grade") : at;
    const cells = isGrade || roster.pointsRow !== undefined ? rows.map(row => row[place]?.trim()) : [];
    const cell = cells.find(Boolean) ?? "";
    const most = cell === "" ? 0 : numberIn(cell);
    if (Number.isFinite(most)) return most > 0 ? most : undefined;
    throw new DrydockError(
        "gradebook.bad-maximum",
        `The roster says that "${header[at]}" is out of "${cell}", which is not a number.`,
        "Choose a column that takes points, or export the roster again.",
    );
}

const key = (title: string): string => foldWords(title).join(" ");

/** Canvas writes "Lab 3 (1234)", Moodle "Assignment: Lab 3 (Real)". */
function titlesIn(heading: string): string[] {
    if (/\((letter|feedback)\)\s*$/i.test(heading)) return [];
    const bare = heading.normalize("NFKC").replace(/\([^()]*\)\s*$/, "");
    return [bare, bare.replace(/^[^:]*:/, "")].map(key);
}

function findColumn(
    header: readonly string[],
    roles: Roster["roles"],
    { title, aliases = [], mustExist }: GradebookColumn,
    filled: ReadonlySet<string>,
): number | undefined {
    const wanted = [title, ...aliases].map(key);
    const free = [...header.entries()].filter(([at, cell]) => !roles[at] && key(cell) !== "" && !filled.has(cell));
    const tests = [
        (heading: string) => wanted.includes(key(heading)),
        (heading: string) => /\(real\)\s*$/i.test(heading) && titlesIn(heading).some(one => wanted.includes(one)),
        (heading: string) => titlesIn(heading).some(one => wanted.includes(one)),
    ];
    const found = tests.map(test => free.filter(([, heading]) => test(heading))).find(some => some.length > 0) ?? [];
    if (found.length > 1)
        throw new DrydockError(
            "gradebook.equal-columns",
            `The roster has several columns for "${title}": ${found.map(([, heading]) => `"${heading}"`).join(", ")}.`,
            "Remove all but one of them from the roster.",
        );
    if (found.length === 0 && mustExist)
        throw new DrydockError(
            "gradebook.no-column",
            `The roster has no column "${title}".`,
            suggestion(
                title,
                free.map(([, heading]) => heading),
            ),
        );
    return found[0]?.[0];
}
