/** Moodle's gradebook export: profile fields, "Activity: Title (Display type)", and the time of the export. */
import { headingKey, isNumber, most, valuesIn } from "../cells";
import {
    COMPUTED,
    emailColumn,
    otherColumns,
    PERCENT,
    rolesByPlace,
    TEXT,
    type GradeColumn,
    type Layout,
    type Table,
} from "./layout";

const REAL = /^(real|reale|reel|brut|punkte|echt|cijfer|punkty|значение|実データ|实数)$/;
const COURSE_TOTAL = /^(course total|kurs gesamt|total d(u cours|el curso|o curso)|totale corso|cursustotaal)$/;

/** What Moodle's import gives a new grade item. */
const DEFAULT_MAXIMUM = 100;

const EXPORT_REAL = 'Moodle imports every cell as points, so export the grades again with the display type "Real".';

const displayOf = (heading: string): string => headingKey(/\(([^()\d]+)\)$/.exec(heading.normalize("NFKC"))?.[1] ?? "");

export function moodle(table: Table): Layout | undefined {
    const { header, body } = table;
    const keys = header.map(headingKey);
    const displays = header.map(displayOf);
    const email = emailColumn(table);
    const exported = keys.findLastIndex((key, at) => {
        if (key === "last downloaded from this course") return true;
        // seconds since 1970, taken anew for each row
        const times = valuesIn(body, at);
        return (
            !table.roles[at] &&
            !!displays[at - 1] &&
            most(times, cell => /^[12]\d{9}$/.test(cell) && Math.abs(Number(cell) - Number(times[0])) < 600)
        );
    });
    const hasActivity = header.some(
        (heading, at) => /[:：]/.test(heading) && displays[at] && (email === 5 || REAL.test(displays[at])),
    );
    const hasProfile = ["id number", "institution", "department"].every(key => keys.includes(key));
    if (exported < 0 && !hasActivity && !hasProfile && !displays.includes("real")) return undefined;

    const roles = rolesByPlace(table, email === 5 ? ["first", "last", "id"] : ["first", "last"]);
    const refusalOf = ({ at, titles: [title = ""] }: GradeColumn): GradeColumn["refusal"] => {
        const display = displays[at]!;
        if (COURSE_TOTAL.test(headingKey(title))) return COMPUTED;
        if (display === "" || REAL.test(display)) return undefined;
        // other items' grades show what a word in an unknown language means
        const grades = displays.flatMap((other, column) => (other === display ? valuesIn(body, column) : []));
        if (PERCENT.test(display) || most(grades, cell => cell.includes("%")))
            return { why: "holds percentages", advice: EXPORT_REAL };
        if (TEXT.test(display) || most(grades, cell => !isNumber(cell)))
            return { why: "does not hold points", advice: EXPORT_REAL };
        if (grades.length > 0) return undefined;
        return {
            why: "may hold points or percentages",
            advice: "If it holds points, give its maximum (--out-of).",
            unlessOutOf: true,
        };
    };
    return {
        kind: "moodle",
        roles,
        columns: otherColumns(header, roles)
            .filter(({ at }) => at !== exported && (at > email || displays[at]))
            .map(column => ({ ...column, refusal: refusalOf(column) })),
        required: [exported],
        added: {
            before: exported < 0 ? header.length : exported,
            outOf: DEFAULT_MAXIMUM,
            advice: `Moodle's import makes a new item out of ${DEFAULT_MAXIMUM}; for another maximum, create the item first.`,
        },
    };
}
