/** The keys of WAI-ARIA's grid pattern. */

/** From 0; row 0 is the header. */
export interface Position {
    row: number;
    column: number;
}

/** Rows that Page Up and Page Down move by. */
const PAGE = 15;

/** Where a key moves the focus; undefined if it is not one of the grid's. `last`: the bottom right cell. */
export function moved(
    { row, column }: Position,
    last: Position,
    { key, ctrlKey, metaKey, altKey }: Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey" | "altKey">,
): Position | undefined {
    const toCorner = ctrlKey || metaKey;
    if (altKey || (toCorner && key !== "Home" && key !== "End")) return undefined;
    const moves: Record<string, Position> = {
        ArrowUp: { row: row - 1, column },
        ArrowDown: { row: row + 1, column },
        ArrowLeft: { row, column: column - 1 },
        ArrowRight: { row, column: column + 1 },
        PageUp: { row: row - PAGE, column },
        PageDown: { row: row + PAGE, column },
        Home: { row: toCorner ? 0 : row, column: 0 },
        End: { row: toCorner ? last.row : row, column: last.column },
    };
    const within = (value: number, most: number) => Math.min(most, Math.max(0, value));
    const to = moves[key];
    return to && { row: within(to.row, last.row), column: within(to.column, last.column) };
}
