/** Finds the column of a roster that marks go into, and what it is out of. */
import { DrydockError } from "../../shared/errors";
import { suggestion } from "../../shared/text/closest";
import { headingKey, isBlank, numberIn, valueOf } from "./roster/cells";
import type { GradeColumn } from "./roster/layouts/layout";
import type { Roster } from "./roster/roster";

export interface WantedColumn {
    /** The export's column with this title is filled in; without one, a column is added. */
    title: string;
    /** Other titles that count as the same, such as the lesson's id. */
    aliases?: readonly string[];
    /** Refuse to add the column: the instructor has named an existing one. */
    mustExist?: boolean;
    /** Its maximum, whatever the roster says. */
    outOf?: number | undefined;
}

export const headingOf = ({ sheet, header }: Roster, { at }: GradeColumn): string => valueOf(sheet.rows[header!]![at]);

/** The heading of the only column that the LMS imports, if it ignores all others. */
export const onlyColumn = (roster: Roster): string | undefined =>
    roster.kind === "moodle-worksheet" ? headingOf(roster, roster.columns[0]!) : undefined;

export const mayTakePoints = ({ refusal }: GradeColumn): boolean => !refusal || refusal.unlessOutOf === true;

/** undefined if the roster states none. NaN if it is no number, or if it may be either of two, as "1,000" may. */
export function statedMaximum({ maximum = "" }: GradeColumn): number | undefined {
    const number = numberIn(maximum);
    if (isBlank(maximum) || number === 0) return undefined;
    return number < 0 || /^[1-9]\d{0,2}[.,]\d{3}$|%/.test(maximum) ? Number.NaN : number;
}

/** Throws "gradebook.no-column", "gradebook.equal-columns", "gradebook.not-points" or "gradebook.bad-maximum". */
export function findColumn(
    roster: Roster,
    { title, aliases = [], mustExist, outOf }: WantedColumn,
    taken: ReadonlySet<number>,
): GradeColumn | undefined {
    const heading = (column: GradeColumn) => headingOf(roster, column);
    const wanted = [title, ...aliases].map(headingKey).filter(Boolean);
    const free = roster.columns.filter(({ at }) => !taken.has(at));
    const hasTitle = ({ titles }: GradeColumn) => titles.some(one => wanted.includes(headingKey(one)));
    const tests: ((column: GradeColumn) => boolean)[] = [
        column => heading(column) === valueOf(title),
        column => wanted.includes(headingKey(heading(column))),
        column => hasTitle(column) && !column.refusal,
        column => hasTitle(column) && mayTakePoints(column),
        hasTitle,
    ];
    const found = tests.map(test => free.filter(test)).find(some => some.length > 0) ?? [];
    const [column] = found;
    if (!column) {
        if (!mustExist) return undefined;
        const advice = suggestion(title, free.filter(mayTakePoints).map(heading));
        throw new DrydockError("gradebook.no-column", `The roster has no column "${title}" for grades.`, advice);
    }
    if (found.length > 1 && mayTakePoints(column))
        throw new DrydockError(
            "gradebook.equal-columns",
            `The roster has several columns for "${title}": ${found.map(one => `"${heading(one)}"`).join(", ")}.`,
            "Choose one by its whole heading, or remove the others from the roster.",
        );
    const { refusal } = column;
    if (refusal && !(refusal.unlessOutOf && outOf !== undefined))
        throw new DrydockError(
            "gradebook.not-points",
            `The column "${heading(column)}" ${refusal.why}.`,
            refusal.advice,
        );
    if (outOf === undefined && Number.isNaN(statedMaximum(column)))
        throw new DrydockError(
            "gradebook.bad-maximum",
            `The roster says that "${heading(column)}" is out of "${column.maximum}", which is ambiguous or not a number.`,
            "Give its maximum (--out-of), or export the roster again.",
        );
    return column;
}
