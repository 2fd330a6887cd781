/** A run of a project's tests with each item's points: what `check` prints, and what other platforms get. */
import type { Lesson } from "../../course/format/lesson";
import { STATUS_WORDS, type ItemResult, type RubricRun } from "../../course/project/results";
import { sumPoints } from "../../course/runner/scoring/score";

interface Item {
    title: string;
    maximum: number;
    visibility: "visible" | "hidden";
}

export interface ScoredItem extends Item, Omit<ItemResult, "title"> {
    /** null: it is held until staff decide. */
    points: number | null;
}

export interface ScoredRun extends Omit<RubricRun, "items"> {
    /** Of the tested items, these three. */
    points: number;
    held: number;
    possible: number;
    items: Record<string, ScoredItem>;
    /** Those that are marked by hand, and hidden ones whose checks the project lacks. */
    untested: Record<string, Item>;
}

export function scoreRun({ steps }: Pick<Lesson, "steps">, run: RubricRun): ScoredRun {
    const [items, untested]: [ScoredRun["items"], ScoredRun["untested"]] = [{}, {}];
    for (const { id, title, points: maximum, hiddenItem } of steps) {
        const item: Item = { title, maximum, visibility: hiddenItem ? "hidden" : "visible" };
        const found = Object.hasOwn(run.items, id) ? run.items[id] : undefined;
        if (!found) untested[id] = item;
        else
            items[id] = {
                ...item,
                ...found,
                points: found.status === "review" ? null : found.status === "passed" ? maximum : 0,
            };
    }
    const sum = (of: (item: ScoredItem) => number): number => sumPoints(Object.values(items).map(of));
    return {
        points: sum(({ points }) => points ?? 0),
        held: sum(({ points, maximum }) => (points === null ? maximum : 0)),
        possible: sum(({ maximum }) => maximum),
        ...run,
        items,
        untested,
    };
}

export const isHeld = ({ items }: ScoredRun): boolean => Object.values(items).some(({ points }) => points === null);

export function scoreText({ points, held, possible, items, untested, notes }: ScoredRun): string {
    const lines = Object.values(items).flatMap(({ title, status, why, log }) => [
        `${title}: ${STATUS_WORDS[status]}${why ? `. ${why}` : ""}`,
        ...(log ? [log.trimEnd().replace(/^/gm, "    ")] : []),
    ]);
    const rest = sumPoints(Object.values(untested).map(({ maximum }) => maximum));
    const total = [
        `${points} of ${possible} tested points${held > 0 ? `, and ${held} that need review` : ""}.`,
        ...(rest > 0 ? [`The other ${rest} are decided when it is marked.`] : []),
    ];
    return [...lines, ...notes, "", total.join(" ")].join("\n");
}
