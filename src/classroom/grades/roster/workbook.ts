/** The sheets of an .xlsx, .xls or .ods file, as text. Formulas are not run; their saved values are read. */
import { read, type CellObject } from "@e965/xlsx";
import { unzipSync } from "fflate";
import { DrydockError, messageOf } from "../../../shared/errors";

/** Bytes. */
const UNPACKED_LIMIT = 100 << 20;

const ZIP = "504b0304";
const COMPOUND_FILE = "d0cf11e0";

const signatureOf = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, 4)).toString("hex");

export const isWorkbook = (bytes: Uint8Array): boolean => [ZIP, COMPOUND_FILE].includes(signatureOf(bytes));

/** The visible sheets, each cut after `rowLimit` rows. Throws "roster.spreadsheet". */
export function readWorkbook(
    bytes: Uint8Array,
    rowLimit: number,
    subject: string,
): { name: string; rows: string[][] }[] {
    try {
        if (signatureOf(bytes) === ZIP && unpackedSize(bytes) > UNPACKED_LIMIT)
            throw new Error(`it unpacks to more than ${UNPACKED_LIMIT >> 20} MiB`);
        const options = { dense: true, cellDates: true, cellFormula: false, cellHTML: false, sheetRows: rowLimit };
        const book = read(Buffer.from(bytes), options);
        return book.SheetNames.filter((_, at) => !book.Workbook?.Sheets?.[at]?.Hidden).map(name => {
            const cells = (book.Sheets[name]?.["!data"] ?? []) as (CellObject[] | undefined)[];
            return { name, rows: Array.from(cells, row => Array.from(row ?? [], textOf)) };
        });
    } catch (cause) {
        throw new DrydockError(
            "roster.spreadsheet",
            `${subject} cannot be read as a workbook: ${messageOf(cause)}.`,
            'Export it again, or save it as "CSV UTF-8" without a password.',
            { cause },
        );
    }
}

function unpackedSize(zip: Uint8Array): number {
    let size = 0;
    unzipSync(zip, {
        filter({ originalSize }) {
            size += originalSize;
            return false;
        },
    });
    return size;
}

/** A number's format may round it, or show a long id as 1.2E+11. It counts only for leading zeros and percentages. */
function textOf(cell: CellObject | undefined): string {
    const { v: value = "", w: shown = "", t: type } = cell ?? {};
    if (type === "n") return /^0\d+$|%/.test(shown) ? shown : String(value);
    return type === "s" ? String(value) : shown || String(value);
}
