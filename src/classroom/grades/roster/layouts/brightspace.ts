/** Brightspace: ids that begin with "#", "Title Points Grade <Numeric MaxPoints:20>", and a last column of "#". */
import { headingKey, most, valuesIn } from "../cells";
import {
    COMPUTED,
    emailColumn,
    NOT_POINTS,
    rolesByPlace,
    type GradeColumn,
    type Layout,
    type Roles,
    type Table,
} from "./layout";

const DETAILS = / ?<([^<>]*)>$/;
const POINTS = / points grade$/i;
const OTHER = / (text grade|scheme symbol|grade symbol|weighted grade)$/i;
const SUM = / (numerator|denominator)$/i;

export function brightspace(table: Table): Layout | undefined {
    const { header, body } = table;
    const end = header.findIndex(
        (heading, at) => headingKey(heading) === "end of line indicator" || most(body, row => row[at] === "#"),
    );
    if (end < 0 && !header.some(heading => /<[^<>]*MaxPoints:/i.test(heading))) return undefined;

    const columns = header.flatMap((heading, at): GradeColumn | [] => {
        if (![DETAILS, POINTS, OTHER, SUM].some(ending => ending.test(heading))) return [];
        const bare = heading.replace(DETAILS, "");
        const title = bare.replace(POINTS, "").replace(OTHER, "");
        // the maximum comes first, before the weight and the category
        const maximum = /^[^:]*: ?(\d[\d.,]*)/.exec(DETAILS.exec(heading)?.[1] ?? "")?.[1];
        // a translated "Points Grade" has an unknown number of words
        const titles =
            title === bare ? [1, 2, 3].map(count => bare.replace(new RegExp(`( [^\\s\\d]+){${count}}$`), "")) : [title];
        return {
            at,
            titles: [bare, ...titles],
            maximum,
            refusal: SUM.test(bare) ? COMPUTED : OTHER.test(bare) ? NOT_POINTS : undefined,
        };
    });
    const usual: Roles = header.map((_, at) => (most(valuesIn(body, at), cell => /^#./.test(cell)) ? "id" : undefined));
    const names = usual.lastIndexOf("id") + 1;
    const afterNames = [emailColumn(table), columns[0]?.at ?? end].find(at => at >= names) ?? 0;
    if (names > 0 && afterNames - names >= 2) usual.splice(names, 2, "last", "first");
    return {
        kind: "brightspace",
        roles: rolesByPlace(table, usual),
        columns,
        required: [end],
        added: {
            before: end < 0 ? header.length : end,
            suffix: " Points Grade",
            advice: "During the import, create it as a numeric item with that maximum.",
        },
    };
}
