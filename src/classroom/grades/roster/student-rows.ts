/** Tells students' rows from totals, averages and comments. A word alone does not decide: Max, Min and Sum are names. */
import { headingKey, isBlank, isEmail, isNumber, most, numberIn, valuesIn, type Row } from "./cells";
import { isName, type Layout } from "./layouts/layout";

const SUMMARY =
    /^((grand|overall|class|course|group|section|sub) ?)?(totals?|averages?|avg|median|maximum|minimum|count|summary)( (score|grade|points|students))?( \d+( students)?)?$|^(class mean|points possible|standard deviation|std dev|summe|gesamt(summe|ergebnis|durchschnitt)?|(klassen)?durchschnitt|mittelwert|anzahl|moyenne( generale| de la classe)?|promedio( general)?|media (general|geral|generale)|total general|totale|totaal|gemiddelde|razem|srednia|итого|среднее|合計|合计|总计|平均)$/;
const SUMMARY_OR_NAME = /^(sum|mean|max|min|media|suma|soma|somma|somme|date)$/;

/** `body`: the rows that may be students'. */
export function studentRowTest(body: readonly Row[], { kind, roles }: Layout): (row: Row) => boolean {
    const idColumns = roles.flatMap((role, at) => (role === "id" ? idColumn(body, at) : []));
    const namesIn = (row: Row) => row.filter((cell, at) => isName(roles[at]) && !isBlank(cell));
    const hasEmail = (row: Row) => row.some((cell, at) => roles[at] && isEmail(cell));
    const hasId = (row: Row) => idColumns.some(({ isId }) => isId(row));
    const identified = body.filter(row => hasEmail(row) || hasId(row));
    const othersHaveIds = identified.length >= body.length / 2;
    const othersHaveFullNames = most(othersHaveIds ? identified : body, row => namesIn(row).join(" ").includes(" "));
    return row => {
        if (hasEmail(row)) return true;
        const names = namesIn(row);
        const label = names.join(" ") || (row.find(cell => !isBlank(cell)) ?? "");
        const hasFigures = row.some(cell => /\d/.test(cell));
        if (/^#(?!\S)/.test(row[0] ?? "") && (row[0] !== "#" || !hasId(row))) return false;
        if (names.filter(name => /\p{L}/u.test(name)).length > 1 && (hasId(row) || !SUMMARY.test(headingKey(label))))
            return true;
        const isLabel =
            SUMMARY.test(headingKey(label)) ||
            (SUMMARY_OR_NAME.test(headingKey(label)) && hasFigures && (othersHaveIds || othersHaveFullNames));
        if (isLabel) return idColumns.some(({ isId, isFigure }) => isId(row) && !isFigure(row));
        if (hasId(row)) return true;
        if (names.length === 0)
            return (
                row.filter((cell, at) => roles[at] && !isBlank(cell)).some(cell => !cell.includes(" ")) &&
                kind === "list"
            );
        if (/^#|:/.test(label) || (othersHaveIds && /\d/.test(label))) return false;
        if (!othersHaveIds || !hasFigures) return true;
        // An LMS gives every student an id. In a list, one word beside a sum or a mean is a label in any language.
        return kind === "list" && !(othersHaveFullNames && !label.includes(" ") && summarises(row, identified));
    };
}

const summarises = (row: Row, others: readonly Row[]): boolean =>
    row.some((cell, at) => {
        const numbers = isNumber(cell) ? valuesIn(others, at).filter(isNumber).map(numberIn) : [];
        const sum = numbers.reduce((total, number) => total + number, 0);
        // a mean may be rounded to one decimal
        return (
            new Set(numbers).size > 1 &&
            [sum, sum / numbers.length].some(figure => Math.abs(figure - numberIn(cell)) <= 0.05)
        );
    });

function idColumn(body: readonly Row[], at: number): Record<"isId" | "isFigure", (row: Row) => boolean> {
    const cells = valuesIn(body, at);
    const marks = [/\d/, /^#/, /^\S+$/].filter(mark => most(cells, cell => mark.test(cell)));
    const sum = cells.filter(isNumber).reduce((total, cell) => total + numberIn(cell), 0);
    return {
        isId(row) {
            const cell = row[at] ?? "";
            if (isBlank(cell)) return false;
            // a label stands first in its row; further on, an id of an unusual form is still an id
            if (/^#\S/.test(cell) || row.slice(0, at).some(one => !isBlank(one))) return true;
            if (SUMMARY.test(headingKey(cell))) return false;
            return marks.every(mark => mark.test(cell)) || row.filter(one => /\p{L}/u.test(one)).length > 1;
        },
        /** A sum, mean or count of the ids above it. */
        isFigure(row) {
            const cell = row[at]!;
            if (!isNumber(cell)) return /^=| /.test(cell);
            const isOddLength = cells.filter(one => one.length === cell.length).length === 1;
            return (
                isOddLength ||
                2 * numberIn(cell) === sum ||
                (row === body.at(-1) && cells.length * numberIn(cell) === sum)
            );
        },
    };
}
