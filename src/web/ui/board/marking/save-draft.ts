/** The parts of a draft that are not the mark. Each is saved over the latest values, and then leaves the draft. */
import { LIMITS } from "../../../../classroom/api/limits";
import type { Marking } from "../../../../classroom/api/projects";
import type { BoardClient } from "../model/live-board";
import { invalid, numberIn, type Draft } from "./draft";

export interface Saving {
    client: Pick<BoardClient, "call">;
    lesson: string;
    /** The points of the item, and of the whole lesson. */
    possible: { item: number; lesson: number };
    latest: Marking;
    draft: Draft;
}

/** Resolves to whether the fields are still as they were sent. */
async function isUnchangedAfter(fields: () => unknown, sending: Promise<unknown>): Promise<boolean> {
    const sent = JSON.stringify(fields());
    await sending;
    return JSON.stringify(fields()) === sent;
}

export async function saveEdit({ client, possible, latest, draft }: Saving, id: number): Promise<void> {
    const stored = latest.comments.find(comment => comment.id === id);
    if (!stored) throw invalid("The comment that you edited has been removed.", "Add it again.");
    const { text = stored.text, deduction: typed } = draft.edits[id] ?? {};
    if (!text.trim()) throw invalid("The reusable comment is empty.", "Write its text, or remove it from all marks.");
    const deduction =
        typed === undefined ? stored.deduction : (numberIn(typed, "The deduction", 0, possible.item) ?? 0);
    const sending = client.call("board/change-comment", { id, comment: { text, deduction } });
    if (await isUnchangedAfter(() => draft.edits[id], sending)) draft.edits[id] = undefined;
}

export async function saveAdjustment(
    { client, lesson, possible, latest, draft }: Saving,
    student: number,
): Promise<void> {
    const stored = latest.rows.flatMap(row => row.adjustments).find(one => one.student === student);
    const typed = draft.adjustments[student] ?? {};
    const note = (typed.note ?? stored?.note ?? "").trim();
    const points =
        typed.points === undefined
            ? stored?.points
            : numberIn(typed.points, "The adjustment", -possible.lesson, possible.lesson);
    if (points && !note) throw invalid("The adjustment has no reason.", "Write one for the student.");
    if (!points && typed.note?.trim()) throw invalid("The reason has no points.", "Type the points to add or deduct.");
    const sending = client.call("board/adjust-member", {
        student,
        lesson,
        adjustment: points ? { points, note } : null,
    });
    if (await isUnchangedAfter(() => draft.adjustments[student], sending)) draft.adjustments[student] = undefined;
}

export async function saveAnswer(
    { client, lesson, draft }: Saving,
    at: { student: number; step: string },
): Promise<void> {
    const answer = draft.answer?.trim();
    if (!answer) throw invalid("There is no new answer to send.", "Write what you have decided, and why.");
    const sending = client.call("board/answer-regrade", { ...at, lesson, answer });
    if (await isUnchangedAfter(() => draft.answer, sending)) draft.answer = undefined;
}

/** null if nothing is typed. */
function daysIn(typed: string, label: string): number | null {
    const days = numberIn(typed, label, 0, LIMITS.days);
    if (days === null || Number.isInteger(days)) return days;
    throw invalid(`${label} cannot be "${typed}".`, "Type a whole number of days.");
}

export async function saveSettings({ client, lesson, draft }: Saving): Promise<void> {
    const { latePercent: percent, lateDayBudget, mostLateDays, regradeDays, isIndividual } = draft.settings;
    const latePercent = percent === undefined ? undefined : numberIn(percent, "The late percentage", 0, 100);
    if (latePercent === null) throw invalid("The late percentage is empty.", "Type 0 if late days cost nothing.");
    const sending = client.call("board/project-settings", {
        lesson,
        ...(latePercent !== undefined && { latePercent }),
        ...(isIndividual !== undefined && { isIndividual }),
        ...(lateDayBudget !== undefined && { lateDayBudget: daysIn(lateDayBudget, "The budget") ?? 0 }),
        ...(mostLateDays !== undefined && { mostLateDays: daysIn(mostLateDays, "The limit") }),
        ...(regradeDays !== undefined && { regradeDays: daysIn(regradeDays, "The period") ?? 0 }),
    });
    if (await isUnchangedAfter(() => draft.settings, sending)) draft.settings = {};
}
