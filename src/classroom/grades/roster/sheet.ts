/** A table as a spreadsheet or an LMS saved it, with what is needed to save it in the same shape. */
import { CsvError, parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { isEmail, isFilled } from "./cells";
import { rolesByHeading } from "./columns";
import { decode, encode, type Encoding } from "./encoding";
import { isWorkbook, readWorkbook } from "./workbook";

/** Bytes. */
export const ROSTER_LIMIT = 10 << 20;
export const ROW_LIMIT = 20_000;
const COLUMN_LIMIT = 2_000;

/** The header is among this many first rows. */
export const HEADER_ROWS = 50;

const DELIMITERS = [",", ";", "\t", "|"];

export interface Sheet {
    /** All of them, also titles and empty rows. */
    rows: string[][];
    delimiter: string;
    /** Excel's first line "sep=;", with its line end; "" if there is none. */
    preamble: string;
    newline: string;
    encoding: Encoding;
    /** Its name in a workbook. Such a sheet is saved as CSV. */
    name?: string;
}

/** UTF-8 with a BOM, which Excel needs to read accents. */
export const PLAIN_CSV: Omit<Sheet, "rows"> = {
    delimiter: ",",
    preamble: "",
    newline: "\r\n",
    encoding: { name: "utf-8", bom: true },
};

export interface SheetKind {
    /** The subject of a message. */
    name: string;
    rowLimit: number;
    byteLimit: number;
}

const ROSTER: SheetKind = { name: "The roster", rowLimit: ROW_LIMIT, byteLimit: ROSTER_LIMIT };

/** Throws "roster.spreadsheet", "roster.too-large" or "roster.unreadable". */
export function readSheet(bytes: Uint8Array, other: Partial<SheetKind> = {}): Sheet {
    const kind = { ...ROSTER, ...other };
    if (bytes.byteLength > kind.byteLimit) throw tooLarge(kind, `${kind.byteLimit >> 20} MiB`);
    const sheet = isWorkbook(bytes) ? sheetOfWorkbook(bytes, kind) : sheetOfText(bytes, kind);
    if (sheet.rows.length > kind.rowLimit) throw tooLarge(kind, `${kind.rowLimit} rows`);
    if (sheet.rows.some(row => row.length > COLUMN_LIMIT)) throw tooLarge(kind, `${COLUMN_LIMIT} columns`);
    return sheet;
}

/** The first that lists people: a cover sheet may come before it. */
function sheetOfWorkbook(bytes: Uint8Array, { name, rowLimit }: SheetKind): Sheet {
    const sheets = readWorkbook(bytes, rowLimit + 1, name).filter(({ rows }) => rows.some(row => row.some(isFilled)));
    const sheet =
        sheets.find(
            ({ rows }) => (findHeader(rows)?.known ?? 0) > 1 || rows.filter(row => row.some(isEmail)).length > 1,
        ) ??
        sheets.find(({ rows }) => findHeader(rows)) ??
        sheets[0];
    return { ...PLAIN_CSV, rows: [], ...sheet };
}

function sheetOfText(bytes: Uint8Array, kind: SheetKind): Sheet {
    const { text: whole, encoding } = decode(bytes);
    if (/[\0-\x08]/.test(whole) || /^\s*(%PDF-|\{\\rtf|<[!?a-z]|\{\s*"|\[\s*[{"])/i.test(whole))
        throw unreadable(kind, "it is not a workbook, a CSV file or a plain list", SAVE_AS_CSV);
    const [preamble = "", declared] = /^"?sep=([^\r\n])"?[,;\t]*(?:\r\n|\r|\n)/i.exec(whole) ?? [];
    // DOS programs end a file with Ctrl-Z
    const text = whole.slice(preamble.length, whole.endsWith("\x1a") ? -1 : undefined);
    const delimiter = declared ?? detectDelimiter(text);
    const rows = rowsOf(text, delimiter, kind.rowLimit + 1);
    if (rows instanceof CsvError)
        throw unreadable(
            kind,
            `a quotation mark after row ${String(rows.records)} is never closed`,
            "Correct that row, or save the file again.",
            rows,
        );
    return { rows, delimiter, preamble, newline: /\r\n|\r|\n/.exec(text)?.[0] ?? "\n", encoding };
}

/** Writes the cells as they are; see `asText`. */
export function writeSheet({ rows, delimiter, preamble, newline, encoding }: Sheet): Bytes {
    const text = stringify(rows, { delimiter, record_delimiter: newline, quoted_match: /[\r\n]/ });
    return encode(preamble + text, encoding);
}

/** The cell with an apostrophe in front if a spreadsheet would run it as a formula. */
export const asText = (cell: string): string => (/^\s*[=+\-@＝＋－＠]/.test(cell) && cell !== "-" ? `'${cell}` : cell);

/** The place of the header: the row with the most known headings. undefined if no row has one. */
export function findHeader(rows: readonly (readonly string[])[]): { at: number; known: number } | undefined {
    let best: { at: number; known: number; filled: number } | undefined;
    for (const [at, row] of rows.slice(0, HEADER_ROWS).entries()) {
        const roles = rolesByHeading(row);
        const known = roles.filter(Boolean).length;
        const filled = row.filter(isFilled).length;
        // "Student" may be somebody's role, and "Last" their name
        const column = roles.findIndex(Boolean);
        const isValue = (other: readonly string[]) => other[column] === row[column] && other[0] !== row[0];
        if (row.some(isEmail) || (known === 1 && rows.filter(isValue).length >= rows.length / 3)) continue;
        // a title such as "Students" is followed by the real header; a header that is repeated is not
        const follows = best?.filled === 1 && at - best.at <= 3 && row.join() !== rows[best.at]!.join();
        if (known > (best?.known ?? 0) || (known === best?.known && follows)) best = { at, known, filled };
    }
    return best;
}

function rowsOf(text: string, delimiter: string, most: number): string[][] | CsvError {
    try {
        return parse(text, {
            delimiter,
            record_delimiter: ["\r\n", "\n", "\r"],
            relax_column_count: true,
            relax_quotes: true,
            to: most,
        });
    } catch (thrown) {
        if (thrown instanceof CsvError) return thrown;
        throw thrown;
    }
}

/** The one that gives the most known headings, then the one that splits most rows. A comma may be part of a name. */
function detectDelimiter(text: string): string {
    const rated = DELIMITERS.map(delimiter => {
        const parsed = rowsOf(text, delimiter, 2 * HEADER_ROWS);
        const rows = parsed instanceof CsvError ? [] : parsed;
        const header = findHeader(rows);
        const split = rows.filter(row => row.length > 1).length * (delimiter === "," ? 0.6 : 1);
        return { delimiter, known: header?.known ?? 0, split };
    });
    return rated.sort((one, other) => other.known - one.known || other.split - one.split)[0]!.delimiter;
}

const SAVE_AS_CSV = 'Open it in your spreadsheet program and save it as "CSV UTF-8", or export CSV from your LMS.';

const unreadable = ({ name }: SheetKind, why: string, advice: string, cause?: unknown) =>
    new DrydockError("roster.unreadable", `${name} cannot be read: ${why}.`, advice, { cause });

const tooLarge = ({ name }: SheetKind, limit: string) =>
    new DrydockError("roster.too-large", `${name} has more than ${limit}.`, "Export one course or section only.");
