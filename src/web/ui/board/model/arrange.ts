/** Which rows the grid shows, and in which order. */
import { nameKey } from "../../../../classroom/api/name-key";
import type { Row } from "./grid";

const has = (row: Row, status: string): boolean => row.cells.some(cell => cell.status === status);

export const FILTERS = {
    all: { label: "Everyone", test: () => true },
    stuck: { label: "Stuck", test: row => has(row, "stuck") },
    hand: { label: "Hand raised", test: row => row.student.hand !== null },
    working: { label: "Working", test: row => has(row, "working") },
    finished: {
        label: "Finished",
        test: ({ cells }) => cells.length > 0 && cells.every(({ status }) => status === "passed"),
    },
    new: { label: "Not started", test: row => !row.isBegun },
    offline: { label: "Offline", test: row => !row.student.presence.online },
} satisfies Record<string, { label: string; test: (row: Row) => boolean }>;

export type Filter = keyof typeof FILTERS;

/** `by`: a fixed column, or the index of a step's or a lesson's. Each has an order that is useful first. */
export interface Order {
    by: "name" | "points" | "time" | "failure" | number;
    reversed: boolean;
}

export interface Arrangement {
    filter: Filter;
    /** Words that the name must contain, whatever their case and accents. */
    search: string;
    order: Order;
}

const names = new Intl.Collator(undefined, { numeric: true, sensitivity: "base" });

export const hasWords = (text: string, search: string): boolean =>
    nameKey(search)
        .split(/\s+/)
        .every(word => nameKey(text).includes(word));

const byName = ({ student: one }: Row, { student: other }: Row): number =>
    names.compare(one.name, other.name) || one.id - other.id;

function compare(one: Row, other: Row, by: Order["by"]): number {
    if (by === "name") return byName(one, other);
    if (by === "points") return one.earned - other.earned;
    if (by === "time") return other.time - one.time;
    if (by === "failure")
        return Number(!one.failure) - Number(!other.failure) || names.compare(one.failure, other.failure);
    return (one.cells[by]?.rank ?? 0) - (other.cells[by]?.rank ?? 0);
}

export function arrange(rows: readonly Row[], { filter, search, order }: Arrangement): Row[] {
    return rows
        .filter(row => FILTERS[filter].test(row) && hasWords(row.student.name, search))
        .sort((one, other) => (order.reversed ? -1 : 1) * compare(one, other, order.by) || byName(one, other));
}
