import { table } from "../report";
import type { ProfileRow } from "./sampling";

/** Characters. Some of C++'s names fill several lines. */
const NAME_WIDTH = 90;

const GROUPS: Record<string, (row: ProfileRow) => string> = {
    process: row => row.process,
    file: row => row.file,
    function: row => `${row.file}: ${row.function || "(no symbol)"}`,
};

/** The `most` costliest processes, files and functions. */
export function profileTables(rows: readonly ProfileRow[], most = 15): string {
    const sum = (some: readonly ProfileRow[], key: "instructions" | "seconds"): number =>
        some.reduce((total, row) => total + row[key], 0);
    const line = ([name, some]: [string, readonly ProfileRow[]]): string[] => [
        name.slice(0, NAME_WIDTH),
        (sum(some, "instructions") / 1e6).toFixed(0),
        `${((100 * sum(some, "instructions")) / (sum(rows, "instructions") || 1)).toFixed(0)}%`,
        sum(some, "seconds").toFixed(1),
    ];
    const tables = Object.entries(GROUPS).map(([title, nameOf]) => {
        const groups = new Map<string, ProfileRow[]>(rows.map(row => [nameOf(row), []]));
        for (const row of rows) groups.get(nameOf(row))!.push(row);
        const sorted = [...groups].sort(([, one], [, other]) => sum(other, "instructions") - sum(one, "instructions"));
        const head = [title, "M instructions", "share", "seconds"];
        return table([head, ...sorted.slice(0, most).map(line), line(["all", rows])]);
    });
    return tables.join("\n\n");
}
