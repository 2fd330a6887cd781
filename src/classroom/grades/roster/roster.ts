/** The students in an LMS's gradebook export, or in a plain list. */
import { DrydockError } from "../../../shared/errors";
import { english } from "../../../shared/i18n/translate";
import { headingKey, isBlank, isEmail, isFilled, valueOf, type Row } from "./cells";
import { GROUP, rolesByContent, rolesByHeading, SECTION, type Role } from "./columns";
import { isMisread } from "./encoding";
import { blackboard } from "./layouts/blackboard";
import { brightspace } from "./layouts/brightspace";
import { canvas } from "./layouts/canvas";
import { googleClassroom } from "./layouts/google-classroom";
import { LMS_NAMES, type Layout, type Table } from "./layouts/layout";
import { list } from "./layouts/list";
import { moodle } from "./layouts/moodle";
import { moodleWorksheet } from "./layouts/moodle-worksheet";
import { idKey, nameKey, tidy } from "./names";
import { findHeader, HEADER_ROWS, readSheet, type Sheet } from "./sheet";
import { studentRowTest } from "./student-rows";

export interface RosterStudent {
    /** First name first, where the roster tells which that is. An id, if the roster has no names. */
    name: string;
    /** Email addresses, then student numbers and user names. */
    ids: string[];
    /** The number or user name that the LMS puts into the names of this student's submissions. */
    lmsId: string | undefined;
    groups: string[];
    /** Places in `sheet.rows`; several if the student is listed once for each section. */
    rows: number[];
}

export interface Roster extends Pick<Layout, "kind" | "roles" | "columns" | "required" | "added"> {
    students: RosterStudent[];
    sheet: Sheet;
    /** Place of the header in `sheet.rows`; undefined in a list without one. */
    header: number | undefined;
    /** Place of the row that states each column's maximum. */
    pointsRow: number | undefined;
    /** Places of the rows that were taken for totals or comments. */
    skipped: number[];
    /** Places of the rows of the LMS's own test users. */
    testUsers: number[];
}

/** Those with the most distinctive structure first. */
const RECOGNISERS = [brightspace, blackboard, moodleWorksheet, canvas, moodle, googleClassroom];

const SKIPPED_SHOWN = 10;

/** A student's first group is their team: a project's before any other, and its name before its number. */
const groupRank = (heading: string): number =>
    (/pro[jy]e|assignment/.test(heading) ? 0 : 2) + Number(/(id|number|no|nr)$/.test(heading));

/** Throws "roster.empty" or "roster.encoding", and as `readSheet` does. */
export function readRoster(bytes: Uint8Array): Roster {
    const read = readSheet(bytes);
    const known = findHeader(read.rows)?.at;
    const sheet = hasSplitNames(read, known) ? { ...read, rows: read.rows.map(row => [row.join(",")]) } : read;
    const rows = sheet.rows.map(row => row.map(valueOf));
    const { header, table, layout } = recognise(rows, known);
    const lmsRows = new Set([layout.pointsRow, ...(layout.otherRows ?? []), ...(layout.testUsers ?? [])]);
    const body = new Set(table.body.filter(row => !lmsRows.has(row) && studentIn(row, layout)));
    const isStudent = studentRowTest([...body], layout);
    const headings = table.header.map(headingKey);
    const groupColumns = [...headings.keys()]
        .filter(at => GROUP.test(headings[at]!) || layout.groupColumns?.includes(at))
        .sort((one, other) => groupRank(headings[one]!) - groupRank(headings[other]!));
    const students = new Map<string, RosterStudent>();
    const skipped: number[] = [];
    for (const [at, row] of rows.entries()) {
        // without a header, what looks like a title may be a name
        if (header !== undefined && !body.has(row)) continue;
        const student = studentIn(row, layout);
        if (!student) continue;
        if (!body.has(row) || !isStudent(row)) {
            skipped.push(at);
            continue;
        }
        if (isMisread(student.name, sheet.encoding))
            throw new DrydockError(
                "roster.encoding",
                `The roster is not in UTF-8, UTF-16 or Windows-1252: the name in row ${at + 1} reads "${student.name}".`,
                'Open it in your spreadsheet program and save it as "CSV UTF-8".',
            );
        // equal names without ids are different students
        const key = student.ids.length === 0 ? String(at) : [nameKey(student.name), ...student.ids.map(idKey)].join();
        const same = students.get(key) ?? { ...student, groups: [], rows: [] };
        same.groups.push(...groupColumns.map(column => row[column] ?? "").filter(cell => !isBlank(cell)));
        same.rows.push(at);
        students.set(key, same);
    }
    if (students.size === 0)
        throw new DrydockError(
            "roster.empty",
            "The roster lists no students.",
            'Give it one student in each row, under headings such as "Name", "Email" or "ID".',
        );
    const pointsRow = layout.pointsRow && rows.findIndex(row => row === layout.pointsRow);
    const testUsers = (layout.testUsers ?? []).map(user => rows.findIndex(row => row === user));
    return { ...layout, students: [...students.values()], sheet, header, pointsRow, skipped, testUsers };
}

/** Their student number or user name, or else their email address. */
export const shownId = ({ ids }: RosterStudent): string | undefined => ids.find(id => !id.includes("@")) ?? ids[0];

/** The first, if the student is listed once for each of several; "" if there is none. */
export function sectionCell({ sheet, header }: Roster, { rows }: RosterStudent): string {
    const headings = header === undefined ? [] : sheet.rows[header]!;
    return valueOf(sheet.rows[rows[0]!]![headings.findIndex(heading => SECTION.test(headingKey(valueOf(heading))))]);
}

/** Whether the roster gives more than ids. */
export const hasName = ({ name, ids }: RosterStudent): boolean => !ids.includes(name);

/** How the file was understood; sentences. */
export function describeRoster({ kind, students, sheet, skipped }: Roster): string[] {
    const layout =
        kind === "list"
            ? "a plain list (no LMS layout was recognised)"
            : kind === "moodle-worksheet"
              ? "a Moodle grading worksheet"
              : `a ${LMS_NAMES[kind]} gradebook export`;
    const source = sheet.name === undefined ? "The roster" : `The roster's sheet "${tidy(sheet.name)}"`;
    const count = english("{count} {count, plural, one {student} other {students}}", { count: students.length });
    const shown = skipped
        .slice(0, SKIPPED_SHOWN)
        .map(at => `row ${at + 1} (${tidy(sheet.rows[at]!.find(isFilled)!).slice(0, 40)})`);
    if (skipped.length > shown.length) shown.push(`and ${skipped.length - shown.length} more`);
    return [
        `${source} is ${layout} with ${count}${students.some(hasName) ? "" : " and no names"}.`,
        ...(shown.length > 0 ? [`Not read as students: ${shown.join(", ")}.`] : []),
    ];
}

/** `known`: the place of the header, if it has headings that we know. */
function recognise(
    rows: readonly string[][],
    known: number | undefined,
): { header: number | undefined; table: Table; layout: Layout } {
    const tableAt = (at: number | undefined, first: number): Table => {
        const header = at === undefined ? [] : rows[at]!;
        const body = rows.slice(first).filter(row => row.some(isFilled) && row.join() !== header.join());
        return { header, body, roles: rolesByHeading(header) };
    };
    // an LMS gives every column a heading, so no row is fuller than its header
    const widths = rows.slice(0, HEADER_ROWS).map(row => row.filter(isFilled).length);
    for (const header of new Set(
        [widths.indexOf(Math.max(...widths)), known ?? -1].sort((one, other) => one - other),
    )) {
        if ((widths[header] ?? 0) < 2 || rows[header]!.some(isEmail)) continue;
        const table = tableAt(header, header + 1);
        for (const recogniser of RECOGNISERS) {
            const layout = recogniser(table);
            if (layout) return { header, table, layout };
        }
        if (header === known) break;
    }
    const { header, first, roles } =
        known === undefined
            ? layoutByContent(rows)
            : { header: known, first: known + 1, roles: rolesByHeading(rows[known]!) };
    const table = { ...tableAt(header, first), roles };
    return { header, table, layout: list(table) };
}

function studentIn(row: Row, { roles, lmsIdOf }: Layout): Omit<RosterStudent, "rows" | "groups"> | undefined {
    const cells = (role: Role) =>
        row
            .filter((_, column) => roles[column] === role)
            // Brightspace writes "#" before an id
            .map(cell => (role === "id" ? cell.replace(/^#/, "") : cell))
            // Null is also a last name
            .filter(cell => !isBlank(cell) && (role === "last" || !/^(null|NULL)$/.test(cell)));
    const [whole = ""] = cells("name");
    // "Jane Doe <jane@example.edu>", as mail programs copy it
    const [, named = whole, address] = whole.length > 400 ? [] : (/^(.*?) ?<([^\s<>]+@[^\s<>]+)>$/.exec(whole) ?? []);
    const ids = [...new Set([...cells("email"), ...(address ? [address] : []), ...cells("id")])];
    const parts = [cells("first")[0], cells("last")[0]].filter(part => part !== undefined);
    const name = parts.length === 2 ? parts.join(" ") : firstNameFirst(valueOf(named)) || parts[0] || ids[0];
    if (name === undefined || nameKey(name) === "") return undefined;
    return {
        name,
        ids: isEmail(name) && !ids.includes(name) ? [name, ...ids] : ids,
        lmsId: lmsIdOf?.(row) || undefined,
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
