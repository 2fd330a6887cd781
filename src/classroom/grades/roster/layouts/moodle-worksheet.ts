/**
 * Moodle's grading worksheet: "Participant 123"; the name and profile fields, unless marking is anonymous; the status;
 * perhaps a group and a marker; the grade; its maximum or scale; whether it can be changed; dates; feedback.
 */
import { headingKey, isBlank, isNumber, most, numberIn, valuesIn, type Row } from "../cells";
import { emailColumn, NOT_POINTS, range, rolesByPlace, type Layout, type Table } from "./layout";

const PARTICIPANT = /^(\p{L}[^\d@]+)(\d+)$/u;

/** With these headings, a worksheet is recognised even if its columns were moved or removed. */
const GRADE = /^(grade|bewertung|note|calificacion|nota|valutazione|voto|cijfer)$/;
const MAXIMUM =
    /^(maximum grade|scale|bestwertung|skala|note maximale|(calificacion|nota) maxima|voto massimo|maximum ?cijfer)$/;

const isDate = (cell: string): boolean =>
    cell === "-" || (cell.length < 60 && /\p{Nd}{4}/u.test(cell) && /\p{Nd}([:.]| ?h ?)\p{Nd}{2}|[時时시]/u.test(cell));

export function moodleWorksheet(table: Table): Layout | undefined {
    const { header, body } = table;
    const keys = header.map(headingKey);
    const id = ["identifier", "id"].map(key => keys.indexOf(key)).find(at => at >= 0) ?? 0;
    const rows = body.filter(row => PARTICIPANT.test(row[id] ?? ""));
    if (rows.length === 0 || rows.length < body.length / 2) return undefined;
    const dates = range(0, header.length).filter(at => most(rows, row => isDate(row[at] ?? "")));
    const named = { grade: keys.findIndex(key => GRADE.test(key)), maximum: keys.findIndex(key => MAXIMUM.test(key)) };
    const isForeign = named.grade < 0 || named.maximum < 0;
    const maximum = isForeign ? maximumByContent(rows, dates) : named.maximum;
    if (maximum === undefined) return undefined;
    const grade = isForeign ? maximum - 1 : named.grade;

    // in an anonymous worksheet the second column is the status, which repeats
    const hasNames =
        isForeign && grade > 2 && (emailColumn(table) > 1 || new Set(valuesIn(rows, 1)).size > rows.length / 2);
    const roles = rolesByPlace(table, hasNames ? ["id", "name"] : []).with(id, "id");
    // Moodle writes no thousands separator, so "100,000" is a hundred
    const maxima = new Set(valuesIn(rows, maximum).map(cell => (isNumber(cell) ? String(numberIn(cell)) : cell)));
    return {
        kind: "moodle-worksheet",
        roles,
        columns: [
            {
                at: grade,
                titles: ["Grade"],
                maximum: [...maxima].join(" or "),
                refusal: most(valuesIn(rows, maximum), cell => !isNumber(cell)) ? NOT_POINTS : undefined,
            },
        ],
        // the import needs the last date, and would overwrite comments with the columns after it
        required: range(0, (dates.findLast(at => at > maximum) ?? header.length - 1) + 1),
        groupColumns: isForeign ? [grade - 2, grade - 1].filter(at => !roles[at] && !roles[at - 1]) : [],
        lmsIdOf: row => PARTICIPANT.exec(row[id] ?? "")?.[2],
    };
}

/** The same number in every row, between the grades and a column of words, with a date at most three columns on. */
function maximumByContent(rows: readonly Row[], dates: readonly number[]): number | undefined {
    return range(3, dates.at(-1) ?? 0).findLast(at => {
        const cells = valuesIn(rows, at);
        return (
            dates.some(date => date === at + 2 || date === at + 3) &&
            most(cells, cell => numberIn(cell) === numberIn(cells[0]!)) &&
            most(rows, row => isBlank(row[at - 1] ?? "") || isNumber(row[at - 1]!)) &&
            most(rows, row => /^\D+$/.test(row[at + 1] ?? ""))
        );
    });
}
