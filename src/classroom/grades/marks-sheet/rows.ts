/** The rows of marks.csv as staff left them. The file is written anew after each run, so all that they typed must be read. */
import { readdir, readFile, realpath, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { plainText } from "../../../shared/text/plain-text";
import { headingKey, isFilled, valueOf } from "../roster/cells";
import type { Encoding } from "../roster/encoding";
import { tidy } from "../roster/names";
import { readSheet } from "../roster/sheet";

export const MARKS_FILE = "marks.csv";

/** Those that staff fill in. */
export const TYPED = ["Points", "Comment", "Scheme", "Regrade request", "Regrade answer"] as const;

export const COLUMNS = ["Student", "Lesson", "Item", "To review", "Earns now", "Out of", ...TYPED, "Key"] as const;

/** Release 1.2 did not write them. */
const OPTIONAL: readonly string[] = ["Earns now", "Scheme", "Regrade request", "Regrade answer"];

/** They can have several lines. */
const TEXTS = ["To review", "Comment", "Regrade request", "Regrade answer"] as const;

export type Cells = Record<(typeof COLUMNS)[number], string>;

export interface SavedRow {
    /** As a spreadsheet counts them. */
    number: number;
    cells: Cells;
    /** In the columns that staff have added. */
    extra: string[];
}

export interface SavedSheet {
    /** The rows above the header. */
    titles: string[][];
    /** The headings of the columns that staff have added. */
    extra: string[];
    rows: SavedRow[];
    encoding: Encoding;
}

/** Enough for 2,000 students and 100 items. */
const LIMITS = { rowLimit: 200_000, byteLimit: 200 << 20 };

const MISTAKES_SHOWN = 20;

const AS_UTF8 = `Save it as "CSV UTF-8", under the name ${MARKS_FILE}.`;

const refusal = (message: string, advice: string): DrydockError =>
    new DrydockError("grades.marks-unreadable", message, `${advice} No mark was changed.`);

/** `mistakes`: one line each. Throws "grades.marks-unreadable" if there are any. */
export function refuseRows(mistakes: readonly string[]): void {
    if (mistakes.length === 0) return;
    const lines = mistakes.slice(0, MISTAKES_SHOWN);
    if (mistakes.length > lines.length) lines.push(`and ${mistakes.length - lines.length} more`);
    throw refusal(
        `${MARKS_FILE} cannot be applied:\n${lines.map(line => `  ${line}`).join("\n")}`,
        "Correct it, and run the command again.",
    );
}

/** The first cell that staff have filled in, which identifies the row to them. */
export const typedIn = (cells: Cells): string => TYPED.map(column => cells[column]).find(Boolean) ?? "";

export const placeOf = ({ number, cells }: SavedRow): string =>
    `Row ${number} (${[cells.Student, cells.Item].filter(Boolean).join(", ") || "no student"})`;

/** With its lines and quotation marks, but without the apostrophe that kept it from being a formula. */
const textIn = (cell = ""): string =>
    plainText(cell.replace(/\r\n?/g, "\n"))
        .trim()
        .replace(/^'(?=[=+\-@＝＋－＠])/, "");

/** A legacy code page does not say which it is, and has a question mark for each letter that it lacks. */
export function encodingMistake(texts: readonly string[], { name, bom }: Encoding): string | undefined {
    const legacy = texts.find(text => (name === "windows-1252" ? /[^\0-\x7f]/ : /\ufffd/).test(text));
    if (legacy !== undefined) return `"${tidy(legacy)}" is not in UTF-8, so its letters are uncertain. ${AS_UTF8}`;
    const isLossy = (word: string): boolean => /^[\x20-\x7e]*$/.test(word) && /^\?\?|^[a-z]*\?[a-z]+\W*$/i.test(word);
    const lossy = bom ? undefined : texts.flatMap(text => text.split(/\s+/)).find(isLossy);
    return lossy && `"${lossy}" seems to have lost letters when the file was saved. Check it. ${AS_UTF8}`;
}

/** Throws "grades.marks-unreadable", and as `readSheet` does. */
export function readRows(saved: Uint8Array): SavedSheet {
    const { rows, encoding, name } = readSheet(saved, { name: MARKS_FILE, ...LIMITS });
    if (name !== undefined) throw refusal(`${MARKS_FILE} is a workbook, which would be overwritten.`, AS_UTF8);
    const known = COLUMNS.map(headingKey);
    // Numbers writes the table's name above the header
    const at = rows.findIndex(row => row.filter(cell => known.includes(headingKey(cell))).length > 2);
    const header = rows[at]?.map(headingKey) ?? [];
    for (const column of COLUMNS.toReversed()) {
        const count = header.filter(heading => heading === headingKey(column)).length;
        if (count === 0 && !OPTIONAL.includes(column))
            throw refusal(`${MARKS_FILE} has no column "${column}".`, "Restore it, or delete the file to start again.");
        if (count > 1) throw refusal(`${MARKS_FILE} has ${count} columns "${column}".`, "Rename all but one.");
    }
    const added = [...header.keys()].filter(place => isFilled(rows[at]![place]!) && !known.includes(header[place]!));
    const titles = rows.slice(0, at).map(row => row.map(textIn));
    const extra = added.map(place => textIn(rows[at]![place]));
    const above = encodingMistake([...titles.flat(), ...extra], encoding);
    const mistakes = above === undefined ? [] : [`Above the marks: ${above}`];
    const read = rows.flatMap((row, index): SavedRow | [] => {
        if (index <= at || !row.some(isFilled) || row.map(headingKey).join() === header.join()) return [];
        const cells = Object.fromEntries(
            COLUMNS.map(column => {
                const cell = row[header.indexOf(headingKey(column))];
                return [column, TEXTS.some(one => one === column) ? textIn(cell) : valueOf(cell)];
            }),
        ) as Cells;
        const one = { number: index + 1, cells, extra: added.map(place => textIn(row[place])) };
        const stray = row.find((cell, place) => isFilled(cell) && !isFilled(rows[at]![place] ?? ""));
        if (stray !== undefined)
            mistakes.push(
                `${placeOf(one)}: "${tidy(stray)}" is under no heading. Give its column one, or quote the cell before it that has a separator.`,
            );
        return one;
    });
    refuseRows(mistakes);
    return { titles, extra, rows: read, encoding };
}

/** undefined if the folder has none. Rejects with "grades.marks-unreadable" if staff have saved it in another format. */
export async function savedMarks(folder: string): Promise<Uint8Array | undefined> {
    const names = await readdir(folder).catch((thrown: NodeJS.ErrnoException): string[] => {
        if (thrown.code === "ENOENT" || thrown.code === "ENOTDIR") return [];
        throw thrown;
    });
    const other = names.find(
        name => name !== MARKS_FILE && /^marks(\.csv)?\.(xls[xmb]?|f?ods|numbers|[ct]sv|txt)$/i.test(name),
    );
    if (other !== undefined)
        throw refusal(
            `${join(folder, other)} may hold marks, but only ${MARKS_FILE} is read.`,
            `${AS_UTF8} Then move ${other} out of that folder.`,
        );
    return names.includes(MARKS_FILE) ? readFile(join(folder, MARKS_FILE)) : undefined;
}

/** A full disk must not cost what staff have typed. Resolves to the path. Rejects with "output.cannot-write". */
export async function saveMarks(folder: string, content: Uint8Array): Promise<string> {
    const path = join(folder, MARKS_FILE);
    const target = await realpath(path).catch(() => path);
    try {
        await writeFile(`${target}.new`, content);
        await rename(`${target}.new`, target);
    } catch (thrown) {
        const advice = "Close it in your spreadsheet program, check the free disk space, and run the command again.";
        throw asDrydockError(
            thrown,
            "output.cannot-write",
            `${path} could not be replaced, and is as you left it.`,
            advice,
        );
    }
    return path;
}
