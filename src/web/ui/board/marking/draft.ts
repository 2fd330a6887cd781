/** What staff have typed and not yet saved. It has only the fields that they changed, so none can hold a stale value. */
import type { HandMark, ProjectSettings } from "../../../../classroom/api/projects";
import { DrydockError } from "../../../../shared/errors";

export type Line = NonNullable<HandMark["comments"][number]["at"]>;

export type NumericSetting = Exclude<keyof ProjectSettings, "isIndividual">;

/** Numbers are as they were typed: a number field would drop "6,5" or "6-" without a word. */
export interface Draft {
    comment: string;
    deduction: string;
    /** undefined: as the mark has them. */
    points: string | undefined;
    /** To a regrade request. undefined: as it was sent. */
    answer: string | undefined;
    /** The lines whose field is open. */
    lines: (Line & { text: string })[];
    /** By id: the reusable comments that are open for editing. */
    edits: Partial<Record<number, { text?: string; deduction?: string }>>;
    /** By student. */
    adjustments: Partial<Record<number, { points?: string; note?: string }>>;
    settings: Partial<Pick<ProjectSettings, "isIndividual"> & Record<NumericSetting, string>>;
}

export const emptyDraft = (): Draft => ({
    comment: "",
    deduction: "",
    points: undefined,
    answer: undefined,
    lines: [],
    edits: {},
    adjustments: {},
    settings: {},
});

export const isSameLine = (one: Line | undefined, other: Line | undefined): boolean =>
    one?.path === other?.path && one?.line === other?.line;

const isTyped = (text: string): boolean => text.trim() !== "";

const isChanged = (fields: object | undefined): boolean => Object.keys(fields ?? {}).length > 0;

/** The ids of those with a changed field. */
export const changedIn = (parts: Draft["edits"] | Draft["adjustments"]): number[] =>
    Object.keys(parts)
        .map(Number)
        .filter(id => isChanged(parts[id]));

/** Of the mark itself, in words. */
export const unsavedInMark = ({ comment, deduction, points, lines }: Draft): string[] => [
    ...(isTyped(comment) ? [`Comment: ${comment}`] : []),
    ...(isTyped(deduction) ? [`Deduction: ${deduction}`] : []),
    ...(points === undefined ? [] : [`Points: ${points.trim() || "by the deductions"}`]),
    ...lines.filter(({ text }) => isTyped(text)).map(({ path, line, text }) => `${path}, line ${line}: ${text}`),
];

export const unsavedIn = (draft: Draft): string[] => [
    ...unsavedInMark(draft),
    ...(draft.answer === undefined ? [] : [`The answer to the regrade request, which saving sends: ${draft.answer}`]),
    ...changedIn(draft.edits).map(
        id => `A reusable comment, for all marks that use it: ${draft.edits[id]!.text ?? "its deduction"}`,
    ),
    ...changedIn(draft.adjustments).map(
        id => `A member's adjustment: ${Object.values(draft.adjustments[id]!).join(", ")}`,
    ),
    ...(isChanged(draft.settings) ? ["The project's settings, for all teams"] : []),
];

export const invalid = (message: string, advice: string): DrydockError =>
    new DrydockError("class.bad-request", message, advice);

/** null if nothing is typed. Throws unless it is a number in the range, with a decimal point or comma. */
export function numberIn(typed: string, label: string, least: number, most: number): number | null {
    if (!isTyped(typed)) return null;
    const text = typed.trim().replace(",", ".").replace("−", "-");
    const value = /^[+-]?(\d+\.?|\d*\.\d{1,2})$/.test(text) ? Number(text) : NaN;
    if (value >= least && value <= most) return value;
    throw invalid(
        `${label} cannot be "${typed}".`,
        `Type a number from ${least} to ${most}, with at most two decimals.`,
    );
}

export interface TypedMark extends Pick<HandMark, "points" | "comments"> {
    /** A comment with a deduction, even one of 0, can be reused. */
    reusable: { text: string; deduction: number } | undefined;
}

/** What the draft adds to a mark that has `stored` points. Throws if any of it would be left out or have no effect. */
export function typedMark(draft: Draft, stored: number | null, possible: number): TypedMark {
    const text = draft.comment.trim();
    const deduction = numberIn(draft.deduction, "The deduction", 0, possible);
    const points = draft.points === undefined ? stored : numberIn(draft.points, "The points", 0, possible);
    if (deduction !== null && !text) throw invalid("The deduction has no comment.", "Write what it is for.");
    if (deduction && points !== null && (draft.points === undefined || points + deduction > possible))
        throw invalid(
            `The points replace the deductions, so this would still give ${points}.`,
            "Lower the points, or empty their field.",
        );
    const onLines = draft.lines.flatMap(({ text: own, ...at }) => (isTyped(own) ? { text: own.trim(), at } : []));
    return {
        points,
        comments: [...(text && deduction === null ? [{ text }] : []), ...onLines],
        reusable: deduction === null ? undefined : { text, deduction },
    };
}

/** Takes what was saved out of the draft. What was typed while the server answered stays. */
export function removeSavedMark(draft: Draft, saved: Draft): void {
    const rest = (now: string, before = ""): string => (now.startsWith(before) ? now.slice(before.length) : now);
    draft.comment = rest(draft.comment, saved.comment);
    if (draft.deduction === saved.deduction) draft.deduction = "";
    if (draft.points === saved.points) draft.points = undefined;
    draft.lines = draft.lines
        .map(one => ({ ...one, text: rest(one.text, saved.lines.find(other => isSameLine(one, other))?.text) }))
        .filter(({ text }) => isTyped(text));
}
