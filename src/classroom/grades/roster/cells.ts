/** What a cell of a roster holds. */
import { foldWords, tidy } from "./names";

export type Row = readonly string[];

export const isFilled = (cell: string): boolean => cell.trim() !== "";

/** Empty, or a placeholder for no value. */
export const isBlank = (cell: string): boolean => /^([-–—]|#?n\/a|)$/i.test(cell);

export const isEmail = (text: string): boolean => text.length <= 254 && /^[^\s@]+@[^\s@]+$/.test(text);

/** Without what keeps a cell text in a spreadsheet: ="007", '007. */
export const valueOf = (cell = ""): string =>
    tidy(cell)
        .replace(/^="(.*)"$/, "$1")
        .replace(/^'(?=[\d=+\-@])/, "")
        .replace(/^"(.*)"$/, "$1");

/** Equal for headings that differ in case, accents or punctuation. */
export const headingKey = (heading: string): string => foldWords(heading).join(" ").normalize("NFC");

/** "1,000.00" and "1.000,00" are both a thousand: the last mark is the decimal one. NaN if it is no number. */
export function numberIn(cell: string): number {
    const digits = cell.normalize("NFKC").replace(/ ?%|[\s'’](?=\d{3})|[.,](?=\d{3}[.,])/g, "");
    return /^[+-]?[\d.,]+(e[+-]?\d+)?$/i.test(digits) ? Number(digits.replace(",", ".")) : Number.NaN;
}

export const isNumber = (cell: string): boolean => Number.isFinite(numberIn(cell));

/** The cells of one column that hold a value. */
export const valuesIn = (rows: readonly Row[], column: number): string[] =>
    rows.map(row => row[column] ?? "").filter(cell => !isBlank(cell));

/** Whether more than half pass the test. */
export const most = <T>(items: readonly T[], test: (item: T) => boolean): boolean =>
    items.filter(test).length > items.length / 2;
