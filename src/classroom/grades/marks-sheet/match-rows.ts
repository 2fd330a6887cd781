/** Decides which item each row of marks.csv is for. A row that cannot be applied exactly is a mistake. */
import { titleOf } from "../marks";
import { numberIn } from "../roster/cells";
import { indexBy } from "../roster/index-by";
import { nameKey } from "../roster/names";
import { isLesson, ItemNames, keyOf, markIn, readKey, schemeIds, type SheetItem } from "./items";
import { encodingMistake, placeOf, refuseRows, TYPED, typedIn, type SavedRow, type SavedSheet } from "./rows";

/** In "To review": staff know that the row is not for the work that is marked. Release 1.2 wrote it by itself. */
const NOT_COUNTED = /^not counted/i;

export interface MatchedRows {
    /** Those into which staff have typed. */
    applied: Map<SheetItem, SavedRow>;
    /** Typed for other lessons, or set aside as not counted. */
    kept: SavedRow[];
}

/** A sentence or two, with the fix. */
type Mistake = string;

/** A spreadsheet may write 2.50 for 2.5. */
const isSame = (cell: string, written: string): boolean =>
    cell === written || (!cell.includes("%") && written !== "" && numberIn(cell) === Number(written));

const hasTyped = ({ cells, extra }: SavedRow): boolean =>
    [...TYPED.map(column => cells[column]), ...extra].some(Boolean);

function hasEdits({ cells }: SavedRow): boolean {
    const { outOf, earns } = readKey(cells.Key) ?? {};
    const isEdited = (cell: string, written?: string): boolean => cell !== "" && !isSame(cell, written ?? cell);
    return isEdited(cells["Out of"], outOf) || isEdited(cells["Earns now"], cells.Key === "" ? "" : earns);
}

function pointsMistake({ cells }: SavedRow, item: SheetItem): Mistake | undefined {
    const { Points: typed, "Out of": outOf, "Earns now": earns } = cells;
    const { points: possible } = item.step;
    const written = readKey(cells.Key);
    if (earns !== "" && !isSame(earns, written ? (written.earns ?? earns) : ""))
        return `"${earns}" was typed into Earns now, which is only a result. Type it into Points, and empty that cell.`;
    const scale = outOf || (written?.outOf ?? String(possible));
    if (!isSame(scale, String(possible))) {
        if (written?.outOf !== undefined && !isSame(scale, written.outOf))
            return `Out of was changed to "${scale}", but the item has ${possible} points, which only the course sets. Set Out of to ${possible}, and give the Points out of ${possible}.`;
        if (typed !== "")
            return `"${typed}" was given out of ${scale}, but the item now has ${possible} points. Set Out of to ${possible}, and give the Points out of ${possible}.`;
    }
    if (typed === "") return cells.Scheme === "" ? undefined : overrideMistake(cells.Scheme, "Scheme", item);
    const points = /^\d*[.,]?\d+$/.test(typed.normalize("NFKC")) ? numberIn(typed) : Number.NaN;
    if (!(points <= possible))
        return `Points has "${typed}", which must be a number from 0 to ${possible}, without a unit or a percent sign.`;
    if (/^[1-9]\d*[.,]\d{3}$/.test(typed) && points * 1000 <= possible)
        return `Points has "${typed}", which may be ${points} or ${Math.round(points * 1000)}. Type one of these.`;
    return overrideMistake(typed, "Points", item);
}

const overrideMistake = (typed: string, column: string, { members, step }: SheetItem): Mistake | undefined =>
    members.some(({ mark }) => Object.hasOwn(mark.evidence.overrides, step.id))
        ? `"${typed}" would not count, because the board has an override for this item. Empty ${column}, and change it there.`
        : undefined;

function schemeMistake({ cells }: SavedRow, { step }: SheetItem): Mistake | undefined {
    const known = step.scheme?.map(({ id }) => id) ?? [];
    const unknown = schemeIds(cells).find(id => !known.includes(id));
    if (unknown === undefined) return undefined;
    return known.length === 0
        ? `Scheme has "${unknown}", but the item has no marking scheme. Use Points and Comment.`
        : `Scheme has "${unknown}", which is not in the item's marking scheme. Its comments are ${known.join(", ")}.`;
}

const described = (item: SheetItem): string => `${item.owner}, ${titleOf(markIn(item), item.step.id)}`;

/** For a row that staff have added, or whose Key they have emptied. */
function itemByNames({ cells }: SavedRow, names: ItemNames): SheetItem | Mistake {
    const [item, other] = names.named(cells);
    const copy = "Copy Student, Lesson and Item from the row that is meant, or type into that row.";
    if (other)
        return `It may be for ${[item!, other].map(one => `${described(one)} in ${markIn(one).lesson.id}`).join(", or for ")}. ${copy}`;
    if (!item)
        return names.ofStudent(cells).length === 0
            ? `No submission is from "${cells.Student}". ${copy}`
            : `They have no item "${cells.Item}"${cells.Lesson && ` in "${cells.Lesson}"`}. ${copy}`;
    return item.members.length > 1 && nameKey(cells.Student) !== nameKey(item.owner)
        ? `"${cells.Student}" shares this mark with a team. Name the team, "${item.owner}", under Student.`
        : item;
}

/** Throws "grades.marks-unreadable". */
export function matchRows({ rows, encoding }: SavedSheet, items: readonly SheetItem[]): MatchedRows {
    const names = new ItemNames(items);
    const byKey = new Map(items.map(item => [item.key, item]));
    const lessons = [...new Set(items.map(item => markIn(item).lesson))];
    const withKey = indexBy(rows, ({ cells }) => [readKey(cells.Key)?.key ?? ""]);

    /** undefined: it is kept, and does not count. */
    function itemOf(row: SavedRow): SheetItem | Mistake | undefined {
        const { cells } = row;
        if (cells.Key === "") return NOT_COUNTED.test(cells["To review"]) ? undefined : itemByNames(row, names);
        const key = readKey(cells.Key)?.key;
        if (key === undefined) return `Its Key "${cells.Key}" is damaged. Empty it, so that Student and Item decide.`;
        const twin = withKey.get(key)!.find(other => other !== row);
        if (twin) return `It has the same Key as row ${twin.number}. Empty the Key of the copy, or delete that row.`;
        // the student has another name or ID than when the row was written
        const item =
            byKey.get(key) ?? names.ofStudent(cells).find(one => keyOf(cells.Student, markIn(one), one.step) === key);
        const named = names.named(cells);
        if (item)
            return named.length === 0 || named.includes(item)
                ? item
                : `Its Key is that of ${described(item)}. Empty the Key, or restore Student and Item.`;
        if (NOT_COUNTED.test(cells["To review"]) || !lessons.some(one => isLesson(one, cells.Lesson))) return undefined;
        const typed = `"${typedIn(cells).slice(0, 40) || row.extra.join(" ").trim()}"`;
        const keep = 'To keep the row without counting it, type "Not counted" into To review.';
        return named.length > 0
            ? `${typed} was typed for work that has since changed, or cannot be read now. To count it for the new work, empty its Key. ${keep}`
            : `${typed} was typed for a student or an item that is not among these submissions. If it has a new name, correct that and empty its Key. ${keep}`;
    }

    const matched: MatchedRows = { applied: new Map(), kept: [] };

    function take(row: SavedRow): Mistake | undefined {
        const item = itemOf(row);
        if (typeof item === "string") return item;
        const garbled = encodingMistake(
            [...(item ? TYPED.map(column => row.cells[column]) : Object.values(row.cells)), ...row.extra],
            encoding,
        );
        if (garbled !== undefined) return garbled;
        if (!item) return void matched.kept.push(row);
        const rival = matched.applied.get(item);
        if (rival) return `Row ${rival.number} is for the same item. Delete one of the two.`;
        if (hasTyped(row)) matched.applied.set(item, row);
        return schemeMistake(row, item) ?? pointsMistake(row, item);
    }

    refuseRows(
        rows.flatMap(row => {
            const isOurs = readKey(row.cells.Key) !== undefined;
            const mistake = isOurs && !hasTyped(row) && !hasEdits(row) ? undefined : take(row);
            return mistake === undefined ? [] : `${placeOf(row)}: ${mistake}`;
        }),
    );
    return matched;
}
