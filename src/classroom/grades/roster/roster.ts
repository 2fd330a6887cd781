/** The students in a Moodle or Canvas gradebook export, or in a plain list. */
import { DrydockError } from "../../../shared/errors";
import { isEmail, rolesByContent, rolesByHeading, type Role } from "./columns";
import { isMisread } from "./encoding";
import { foldWords, idKey, nameKey, tidy } from "./names";
import { findHeader, readSheet, type Sheet } from "./sheet";

export interface RosterStudent {
    /** First name first, where the roster tells which that is. An id, if the roster has no names. */
    name: string;
    /** Email addresses, then student numbers and user names. */
    ids: string[];
    /** The number that the LMS puts into the names of this student's submissions. */
    lmsId: string | undefined;
    /** Places in `sheet.rows`; several if the student is listed once for each section. */
    rows: number[];
}

export interface Roster {
    /** "moodle-worksheet": the grading worksheet of one assignment. */
    kind: "canvas" | "moodle" | "moodle-worksheet" | "list";
    students: RosterStudent[];
    sheet: Sheet;
    /** Place of the header in `sheet.rows`; undefined in a list without one. */
    header: number | undefined;
    /** By column. */
    roles: (Role | undefined)[];
    /** Place of Canvas's row "Points Possible". */
    pointsRow: number | undefined;
}

/** Throws "roster.empty" or "roster.encoding", and as `readSheet` does. */
export function readRoster(bytes: Uint8Array): Roster {
    const read = readSheet(bytes);
    const known = findHeader(read.rows)?.at;
    const sheet = hasSplitNames(read, known) ? { ...read, rows: read.rows.map(row => [row.join(",")]) } : read;
    const { rows } = sheet;
    const { header, first, roles } =
        known === undefined
            ? layoutByContent(rows)
            : { header: known, first: known + 1, roles: rolesByHeading(rows[known]!) };
    const headings = header === undefined ? [] : rows[header]!.map(cell => foldWords(cell).join(" "));
    const kind = kindOf(headings);
    const students = new Map<string, RosterStudent>();
    let pointsRow: number | undefined;
    for (const [at, row] of rows.entries()) {
        if (at < first || (header !== undefined && row.join() === rows[header]!.join())) continue;
        const student = studentIn(row, roles, kind === "canvas" ? headings.indexOf("id") : undefined);
        if (!student || /^#|^(total|sum|average|overall average)\W*$/i.test(student.name)) continue;
        if (isMisread(student.name, sheet.encoding))
            throw new DrydockError(
                "roster.encoding",
                `The roster is not in UTF-8, UTF-16 or Windows-1252: the name in row ${at + 1} reads "${student.name}".`,
                'Open it in your spreadsheet program and save it as "CSV UTF-8".',
            );
        if (kind === "canvas" && nameKey(student.name) === "student test") continue;
        if (nameKey(student.name) === "points possible") {
            pointsRow = at;
            continue;
        }
        // equal names without ids are different students
        const key = student.ids.length === 0 ? String(at) : [nameKey(student.name), ...student.ids.map(idKey)].join();
        const same = students.get(key) ?? { ...student, rows: [] };
        same.rows.push(at);
        students.set(key, same);
    }
    if (students.size === 0)
        throw new DrydockError(
            "roster.empty",
            "The roster lists no students.",
            'Give it one student in each row, under headings such as "Name", "Email" or "ID".',
        );
    return { kind, students: [...students.values()], sheet, header, roles, pointsRow };
}

function kindOf(headings: readonly string[]): Roster["kind"] {
    const has = (...wanted: string[]) => wanted.every(heading => headings.includes(heading));
    if (has("id", "section") && (has("student") || has("lastname", "firstname"))) return "canvas";
    if (has("identifier", "grade", "maximum grade")) return "moodle-worksheet";
    return has("id number", "email address") || has("last downloaded from this course") ? "moodle" : "list";
}

/** Without what keeps a cell text in a spreadsheet: ="007", '007. */
const valueOf = (cell = ""): string =>
    tidy(cell)
        .replace(/^="(.*)"$/, "$1")
        .replace(/^'(?=[\d=+\-@])/, "")
        .replace(/^"(.*)"$/, "$1");

function studentIn(
    row: readonly string[],
    roles: Roster["roles"],
    lmsColumn: number | undefined,
): Omit<RosterStudent, "rows"> | undefined {
    const cells = (role: Role) =>
        roles
            .flatMap((one, column) => (one === role ? [valueOf(row[column])] : []))
            .filter(cell => !/^(-|n\/a|null|)$/i.test(cell));
    const [whole = ""] = cells("name");
    // "Jane Doe <jane@example.edu>", as mail programs copy it
    const [, named = whole, address] = whole.length > 400 ? [] : (/^(.*?) ?<([^\s<>]+@[^\s<>]+)>$/.exec(whole) ?? []);
    const ids = [...new Set([...cells("email"), ...(address ? [address] : []), ...cells("id")])];
    const parts = [cells("first")[0], cells("last")[0]].filter(part => part !== undefined);
    const name = parts.length === 2 ? parts.join(" ") : firstNameFirst(valueOf(named)) || parts[0] || ids[0];
    if (name === undefined || nameKey(name) === "") return undefined;
    const participant = ids.map(id => /^Participant ?(\d+)$/i.exec(id)?.[1]).find(Boolean);
    return {
        name,
        ids: isEmail(name) && !ids.includes(name) ? [name, ...ids] : ids,
        lmsId: lmsColumn === undefined ? participant : valueOf(row[lmsColumn]) || undefined,
    };
}

const firstNameFirst = (name: string): string => name.replace(/^([^,]+), ?(?!\s|(?:jr|sr|ii+)\.?$)([^,]+)$/i, "$2 $1");

/** A list of one column whose "Last, First" is not in quotation marks. */
function hasSplitNames({ rows, delimiter }: Sheet, header: number | undefined): boolean {
    if (delimiter !== ",") return false;
    if (header !== undefined) return rows[header]!.length === 1;
    const split = rows.filter(row => row.length > 1);
    const isNames = (column: number) => rolesByContent(split.map(row => [row[column]!]))[0] === "name";
    return split.every(row => row.length === 2 && row[1]!.startsWith(" ")) && isNames(0) && isNames(1);
}

const isFilled = (cell: string): boolean => cell.trim() !== "";

/** For a list whose header is missing, or in a language that columns.ts does not know. */
function layoutByContent(rows: readonly string[][]): Pick<Roster, "header" | "roles"> & { first: number } {
    const filled = rows.filter(row => row.some(isFilled));
    const isWide = (row: readonly string[]) => row.filter(isFilled).length > 1;
    const first = rows.findIndex(filled.filter(isWide).length > filled.length / 2 ? isWide : row => row.some(isFilled));
    if (first < 0) return { header: undefined, first: 0, roles: [] };
    const roles = rolesByContent(rows.slice(first).filter(row => row.some(isFilled)));
    const ids = roles.flatMap((role, column) =>
        role === "email" || role === "id" ? [rows[first]![column] ?? ""] : [],
    );
    const isHeader = ids.length > 0 && ids.every(cell => isFilled(cell) && !/[\d@]/.test(cell));
    return isHeader ? { header: first, first: first + 1, roles } : { header: undefined, first, roles };
}
