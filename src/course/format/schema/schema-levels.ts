/** Looks into a valibot schema: what it takes at a path. */
import type * as v from "valibot";

export interface Level {
    type: string;
    entries?: Record<string, Level>;
    wrapped?: Level;
    item?: Level;
    value?: Level;
    options?: Level[];
}

/** The alternatives of a schema, without `optional` and unions around them. */
export const levelsOf = (schema: v.GenericSchema): Level[] => open(schema);

/** What may stand under a key or at a position of a list. */
export const levelsBelow = (levels: readonly Level[], key: string | number): Level[] =>
    levels
        .flatMap(({ entries = {}, item, value }) =>
            Object.hasOwn(entries, key) ? entries[key]! : (item ?? value ?? []),
        )
        .flatMap(open);

function open(level: Level): Level[] {
    if (level.wrapped) return open(level.wrapped);
    return level.type === "union" || level.type === "intersect" ? (level.options ?? []).flatMap(open) : [level];
}
