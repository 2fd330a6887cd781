/** The late days that a row of a list of git addresses spends. */
import { DrydockError } from "../../../shared/errors";
import { isBlank, type Row } from "../roster/cells";
import type { MarkedCommit } from "../submissions/submissions";

export interface Deadline {
    due: Date | undefined;
    /** Each student's, for the whole term. */
    lateDayBudget: number | undefined;
}

/** Headings, as `headingKey` returns them. */
const [SPENT, EARLIER] = ["late days", "earlier late days"];

export const isLateDays = (heading: string | undefined): boolean => heading === SPENT || heading === EARLIER;

/** `number`: of the row. undefined without a budget. Throws "grades.list-unclear". */
export function lateDaysIn(
    row: Row,
    number: number,
    headings: readonly string[],
    { due, lateDayBudget: budget }: Deadline,
): MarkedCommit["lateDays"] {
    const refuse = (fault: string, advice: string): DrydockError =>
        new DrydockError("grades.list-unclear", `Row ${number} of the list ${fault}.`, advice);
    if (!due) return undefined;
    if (budget !== undefined && !headings.includes(SPENT))
        throw refuse("has no late days", 'Add a column with the heading "Late days", or leave --late-days out.');
    const [spent, earlier] = [SPENT, EARLIER].map(heading => {
        const cell = row[headings.indexOf(heading)] ?? "";
        if (isBlank(cell)) return 0;
        if (!/^\d{1,3}([.,]0+)?$/.test(cell)) throw refuse(`has "${cell}" as ${heading}`, "Type a whole number.");
        return Number.parseInt(cell);
    }) as [number, number];
    if (budget === undefined) {
        if (spent > 0) throw refuse("spends late days", "Give each student's budget with --late-days.");
        return undefined;
    }
    const available = Math.max(0, budget - earlier);
    if (spent > available)
        throw refuse(`spends more late days (${spent}) than are left (${available})`, "Correct the row.");
    return { spent, left: available - spent };
}
