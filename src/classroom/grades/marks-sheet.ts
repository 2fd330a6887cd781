/** The spreadsheet in which staff mark: a view of every item with what it earns, and the store of their marks and comments. */
import type { Bytes } from "../../shared/bytes/bytes";
import { commentWords } from "../api/feedback";
import { writeCsv } from "./gradebook";
import type { GradedStudent } from "./grades";
import type { GivenMark } from "./marking/assess";
import { needsStaff } from "./marking/assessment";
import { assessMark, pointsOf, type Mark, type MarkPoints } from "./marks";
import { answersIn, itemsOf, keyCell, markIn, schemeIds, type SheetItem } from "./marks-sheet/items";
import { matchRows } from "./marks-sheet/match-rows";
import { COLUMNS, readRows, typedIn, type Cells, type SavedRow, type SavedSheet } from "./marks-sheet/rows";
import { numberIn } from "./roster/cells";
import { tidy } from "./roster/names";
import { PLAIN_CSV } from "./roster/sheet";

/** `matchRows` has checked that the row is for this work, and on this scale. */
const givenMark = ({ cells }: SavedRow, { key, step }: SheetItem): GivenMark => ({
    revision: key,
    outOf: step.points,
    reused: schemeIds(cells).map(id => step.scheme!.findIndex(comment => comment.id === id)),
    comments: cells.Comment === "" ? [] : [{ text: cells.Comment }],
    points: cells.Points === "" ? null : numberIn(cells.Points),
    ...(cells.Points === "" && cells.Scheme === "" && { commentOnly: true }),
});

/** What is typed replaces the board's. */
function addRegrade(mark: Mark, step: string, { "Regrade request": request, "Regrade answer": answer }: Cells): void {
    if (request === "" && answer === "") return;
    const before = mark.regrades?.[step];
    const regrade = { request: request || (before?.request ?? ""), answer: answer || (before?.answer ?? null) };
    mark.regrades = { ...mark.regrades, [step]: regrade };
}

function cellsOf(item: SheetItem, { steps }: MarkPoints, typed: Cells | undefined): Cells {
    const mark = markIn(item);
    const { title, points, possible, unmarked, verdict } = steps.find(({ id }) => id === item.step.id)!;
    const earns = unmarked ? "" : String(points);
    const toRead = mark.lesson.project ? mark.submission.path : answersIn(mark, item.step).join("\n\n");
    const scheme = item.step.scheme?.map(({ id, ...comment }) => `${id}: ${commentWords(comment)}`).join("\n");
    return {
        Student: item.owner,
        Lesson: mark.lesson.title,
        Item: title,
        "To review": verdict?.why ?? (item.step.manual ? [toRead, scheme].filter(Boolean).join("\n\n") : ""),
        "Earns now": earns,
        "Out of": String(possible),
        Points: typed?.Points ?? "",
        Comment: typed?.Comment ?? "",
        Scheme: typed?.Scheme ?? "",
        "Regrade request": typed?.["Regrade request"] ?? "",
        "Regrade answer": typed?.["Regrade answer"] ?? "",
        Key: keyCell(item.key, String(possible), earns),
    };
}

export class MarksSheet {
    readonly #saved: SavedSheet;

    /** `saved`: as staff left it. Throws as `readRows` does. */
    constructor(saved: Uint8Array | undefined) {
        this.#saved = saved ? readRows(saved) : { titles: [], extra: [], rows: [], encoding: PLAIN_CSV.encoding };
    }

    /** Replaces what an earlier sheet gave. Returns a line for each row that does not count. Throws as `matchRows` does. */
    applyTo(students: readonly GradedStudent[]): string[] {
        const { applied, kept } = matchRows(this.#saved, itemsOf(students));
        const given = new Map<Mark, Map<string, GivenMark>>(
            students.flatMap(({ marks }) => [...marks.values()].map(mark => [mark, new Map()] as const)),
        );
        for (const mark of given.keys()) mark.regrades = mark.onBoard?.regrades;
        for (const [item, row] of applied)
            for (const { mark } of item.members) {
                given.get(mark)!.set(item.step.id, givenMark(row, item));
                addRegrade(mark, item.step.id, row.cells);
            }
        for (const [mark, marks] of given) assessMark(mark, marks);
        return kept.map(({ cells }) => `${cells.Student}, ${cells.Lesson}, ${cells.Item}: "${tidy(typedIn(cells))}"`);
    }

    /** undefined if there is nothing to mark, and no sheet to replace. Rows that do not count stay at the end. */
    write(students: readonly GradedStudent[]): Bytes | undefined {
        const { titles, extra, rows: before } = this.#saved;
        const items = itemsOf(students);
        const { applied, kept } = matchRows(this.#saved, items);
        const points = new Map([...new Set(items.map(markIn))].map(mark => [mark, pointsOf(mark)]));
        const rows = items
            .filter(item => needsStaff(markIn(item).lesson) || applied.has(item))
            .map(item => ({
                cells: cellsOf(item, points.get(markIn(item))!, applied.get(item)?.cells),
                extra: applied.get(item)?.extra ?? extra.map(() => ""),
            }));
        if (rows.length === 0 && before.length === 0) return undefined;
        return writeCsv([
            ...titles,
            [...COLUMNS, ...extra],
            ...[...rows, ...kept].map(row => [...COLUMNS.map(column => row.cells[column]), ...row.extra]),
        ]);
    }
}
