/** A number as people type it: "54", "1.054,5", "about 54 MB". */

/** Groups of three digits with spaces or apostrophes between them, or digits with points and commas. */
const token = /[-+\u2212]?(?:\d{1,3}(?:[ '\u00a0\u202f\u2019]\d{3})+(?!\d)(?:[.,]\d+)?|\d+(?:[.,]\d+)*|[.,]\d+)/g;

export interface TypedNumber {
    /** Every way to read it: "1,054" is a thousand and fifty-four, or a little more than one. */
    values: number[];
    /** What stands behind it: "MB". */
    unit: string;
}

/** undefined unless there is exactly one number in the text. */
export function typedNumber(text: string): TypedNumber | undefined {
    const found = [...text.matchAll(token)];
    const [match] = found;
    if (!match || found.length > 1) return undefined;
    const unit = text
        .slice(match.index + match[0].length)
        .trim()
        .replace(/[.!]$/, "");
    return { values: readings(match[0].replace("\u2212", "-").replace(/[ '\u00a0\u202f\u2019]/g, "")), unit };
}

function readings(digits: string): number[] {
    const marks = digits.match(/[.,]/g) ?? [];
    const last = marks.at(-1);
    if (last === undefined) return [Number(digits)];
    const at = digits.lastIndexOf(last);
    const decimal = Number(`${digits.slice(0, at).replace(/[.,]/g, "")}.${digits.slice(at + 1)}`);
    const grouped = /^[-+]?[1-9]\d{0,2}([.,]\d{3})+$/.test(digits) && new Set(marks).size === 1;
    const whole = Number(digits.replace(/[.,]/g, ""));
    if (marks.length === 1) return grouped ? [decimal, whole] : [decimal];
    return grouped ? [whole] : [decimal];
}
