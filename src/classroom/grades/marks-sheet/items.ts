/** What a row of marks.csv can be about: one item of one student's or team's work. */
import { createHash } from "node:crypto";
import type { GradedStudent } from "../grades";
import { countedIn } from "../marking/mark";
import { titleOf, type GradedLesson, type Mark } from "../marks";
import { headingKey } from "../roster/cells";
import { indexBy } from "../roster/index-by";
import { idKey, nameKey } from "../roster/names";
import { fullName } from "../students";
import type { Cells } from "./rows";

export interface SheetItem {
    /** It changes with the work, so that no mark passes to a later attempt. */
    key: string;
    owner: string;
    step: GradedLesson["steps"][number];
    /** A team's item has one for each member. */
    members: { student: GradedStudent; mark: Mark }[];
}

export const markIn = ({ members }: SheetItem): Mark => members[0]!.mark;

export const answersIn = ({ lesson, evidence }: Mark, { written = [] }: SheetItem["step"]): string[] =>
    written.map(question => countedIn(lesson, evidence).progress.answers[question] ?? "");

export const schemeIds = ({ Scheme }: Cells): string[] =>
    Scheme.toLowerCase()
        .split(/[\s,;]+/)
        .filter(Boolean);

/** The letter keeps a spreadsheet from reading a number. */
export function keyOf(owner: string, mark: Mark, step: SheetItem["step"]): string {
    const work = mark.lesson.project || !step.manual ? mark.submission.digest : answersIn(mark, step);
    return `k${createHash("sha256")
        .update(JSON.stringify([owner, mark.lesson.id, step.id, work]))
        .digest("hex")
        .slice(0, 16)}`;
}

/** A row's Key also has the numbers that were written beside it, which shows whether staff have typed over them. */
export const keyCell = (key: string, outOf: string, earns: string): string => [key, outOf, earns].join("_");

/** undefined if it is no key. Those of release 1.2 have no numbers. */
export function readKey(cell: string): { key: string; outOf?: string; earns?: string } | undefined {
    const [, key, outOf, earns] = /^(k[\da-f]{16})(?:_([\d.]+)_([\d.]*))?$/.exec(cell.toLowerCase()) ?? [];
    return key === undefined ? undefined : { key, ...(outOf !== undefined && { outOf, earns: earns! }) };
}

export function itemsOf(students: readonly GradedStudent[]): SheetItem[] {
    const items = new Map<string, SheetItem>();
    const namesakes = indexBy(students, student => [fullName(student)]);
    for (const student of students)
        for (const mark of student.marks.values()) {
            const name = fullName(student);
            // two students of one name may have handed in the same starter files
            const owner =
                student.groups[0] ?? (namesakes.get(name)!.length > 1 ? `${name} (${mark.submission.path})` : name);
            for (const step of mark.lesson.steps) {
                const key = keyOf(owner, mark, step);
                if (!items.has(key)) items.set(key, { key, owner, step, members: [] });
                items.get(key)!.members.push({ student, mark });
            }
        }
    return [...items.values()];
}

/** "Ada Aho", any of her IDs, or both as `fullName` writes them. */
const namesOf = ({ name, id, onRoster }: GradedStudent): string[] => [
    nameKey(name),
    ...[id, ...(onRoster?.ids ?? [])].flatMap(one => [nameKey(idKey(one)), nameKey(one), nameKey(`${name} ${one}`)]),
];

export const isLesson = ({ id, title }: GradedLesson, cell: string): boolean =>
    [title, id, id.replace(/^@[^/]*\//, "")].map(headingKey).includes(headingKey(cell));

/** Finds items by the words in a row, as opposed to its Key. */
export class ItemNames {
    readonly #byOwner: Map<string, SheetItem[]>;

    constructor(items: readonly SheetItem[]) {
        this.#byOwner = indexBy(items, ({ owner, members }) => [
            nameKey(owner),
            ...members.flatMap(({ student }) => namesOf(student)),
        ]);
    }

    ofStudent({ Student }: Cells): SheetItem[] {
        const found = this.#byOwner.get(nameKey(Student)) ?? [];
        // "1 / Team 2" is not "2 / Team 1"
        const exact = found.filter(({ owner }) => owner === Student);
        return exact.length > 0 ? exact : found;
    }

    named(cells: Cells): SheetItem[] {
        return this.ofStudent(cells).filter(item => {
            const [mark, { id, title }] = [markIn(item), item.step];
            const isItem = [titleOf(mark, id), title, id].map(headingKey).includes(headingKey(cells.Item));
            return isItem && (cells.Lesson === "" || isLesson(mark.lesson, cells.Lesson));
        });
    }
}
