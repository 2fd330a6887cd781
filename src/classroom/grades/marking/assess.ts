/** The one model of work that staff mark. A class server and `drydock grades` store its parts in their own ways. */
import type { RubricRun } from "../../../course/project/results";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { Comment } from "../../api/feedback";
import type { HandMark, ReusableComment } from "../../api/projects";
import type { Outline } from "../../outline/outline";
import { latePenalty, type Assessment, type Terms } from "./assessment";

type Item = Outline["steps"][number];

export interface GivenMark extends HandMark {
    /** Identifies the files or the answers that it is for. */
    revision: string;
    /** The item's points when it was given. Release 1.2 did not store them. */
    outOf?: number;
    /** It only comments: the item earns what it would without it, and may still wait for a mark. */
    commentOnly?: true;
}

export interface StaffWork {
    /** Identifies the work that an item's mark must be for. */
    revisionOf(item: string): string;
    /** By item id. */
    marks: ReadonlyMap<string, GivenMark>;
    reusable(item: string): readonly ReusableComment[];
    run: RubricRun | undefined;
    /** Of a project's submission. */
    submitted: { at: number; terms: Terms } | undefined;
    adjustment: Assessment["adjustment"];
}

export interface Assessed {
    assessment: Assessment;
    /** By item id. */
    comments: Record<string, Comment[]>;
}

/** A mark counts only for the work that was read, and on the scale that it was given on. */
export function whyOutdated(mark: GivenMark, item: Item, revision: string): "other-work" | "other-points" | undefined {
    if (mark.revision !== revision) return "other-work";
    return (mark.outOf ?? item.points) === item.points ? undefined : "other-points";
}

/** A test that has failed starts from 0, and anything else from its full points. */
export const startingPoints = ({ id, points }: Item, run: RubricRun | undefined): number =>
    ["failed", "not-run"].includes(run?.items[id]?.status ?? "") ? 0 : points;

export function assess({ steps }: Pick<Outline, "steps">, work: StaffWork): Assessed {
    const { run, submitted, adjustment } = work;
    const marks: Assessment["marks"] = {};
    const comments: Assessed["comments"] = {};
    for (const item of steps) {
        const mark = work.marks.get(item.id);
        if (!mark || whyOutdated(mark, item, work.revisionOf(item.id))) continue;
        const reused = work.reusable(item.id).filter(({ id }) => mark.reused.includes(id));
        const deductions = reused.map(({ deduction }) => -deduction);
        if (!mark.commentOnly)
            marks[item.id] = mark.points ?? Math.max(0, sumPoints([startingPoints(item, run), ...deductions]));
        comments[item.id] = [
            ...reused.map(({ text, deduction }) => ({ text, ...(mark.points === null && { deduction }) })),
            ...mark.comments,
        ];
    }
    const late = submitted && latePenalty(submitted.at, submitted.terms);
    const lateDays = submitted?.terms.lateDays;
    return { assessment: { marks, latePenalty: late, ...(lateDays && { lateDays }), adjustment }, comments };
}
