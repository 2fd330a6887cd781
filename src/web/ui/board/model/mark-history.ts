/** How a mark came about, in words. */
import { english } from "../../../../shared/i18n/translate";
import type { SentScore } from "../../../../classroom/api/lti";
import type { MarkEvent, MarkHistory } from "../../../../classroom/api/marks";
import type { BoardLesson, Result, StepResult } from "../../../../classroom/api/model";
import { sumPoints } from "../../../../course/runner/scoring/score";
import { dateWords, overrideWords } from "../../class/words";
import { helpWords, pointsWords } from "../../common/score-words";
import { itemState } from "./items";
import { copyWords, latenessWords, unverifiedWords, verdictWords } from "./words";

/** What leads from a step's points to those earned. `reported`: its points after the cost of help. */
export function stepReasons(
    possible: number,
    reported: number,
    step: StepResult | undefined,
    isProject = false,
): string {
    const item = itemState(step, isProject);
    if (item) return item.words[0]!.toUpperCase() + item.words.slice(1);
    if (isProject) return "Not submitted";
    const help = step && helpWords(step.help);
    const cost = step?.pass ? sumPoints([possible, -reported]) : 0;
    const verdict = step?.verdict ? verdictWords[step.verdict.status] : "self-reported";
    return [
        step?.pass ? "Passed" : "Not passed",
        help &&
            (cost > 0
                ? `${help} cost ${english("{count} {count, plural, one {point} other {points}}", { count: cost })}`
                : help),
        step?.pass && latenessWords[step.pass.lateness],
        step?.pass && (step.unverified ? unverifiedWords[step.unverified] : verdict),
        step?.copy && copyWords[step.copy].long,
        step?.override && `overridden as ${overrideWords(step.override)}`,
    ]
        .filter(Boolean)
        .join("; ");
}

export interface TimelineEntry {
    at: number;
    text: string;
    /** A note, or the reason that a replay or the LMS gave; may be empty. */
    detail: string;
}

const titleIn = ({ steps }: BoardLesson, id: string): string => `"${steps.find(step => step.id === id)?.title ?? id}"`;

function describe({ change, by: name }: MarkEvent, lesson: BoardLesson): Omit<TimelineEntry, "at"> {
    const by = name ?? (change.kind === "submission" ? "A member of the team" : "An instructor");
    const titleOf = (id: string): string => titleIn(lesson, id);
    switch (change.kind) {
        case "override": {
            const { step, override } = change;
            return override
                ? { text: `${by} overrode ${titleOf(step)} as ${overrideWords(override)}.`, detail: override.note }
                : { text: `${by} removed the override of ${titleOf(step)}.`, detail: "" };
        }
        case "decision": {
            const steps = change.steps.map(titleOf).join(", ");
            const texts = {
                accepted: `${by} accepted ${steps} as the student's own work.`,
                refused: `${by} refused ${steps} as a copy.`,
            };
            const text = change.decision ? texts[change.decision] : `${by} withdrew the decision on ${steps}.`;
            return { text, detail: change.note };
        }
        case "verdict": {
            const { status, why = "" } = change.verdict;
            return { text: `Replay of ${titleOf(change.step)}: ${verdictWords[status]}.`, detail: why };
        }
        case "marked": {
            const { step, points } = change;
            return {
                text:
                    points === null
                        ? `${by} removed the mark of ${titleOf(step)}.`
                        : `${by} gave ${english("{count} {count, plural, one {point} other {points}}", { count: points })} for ${titleOf(step)}.`,
                detail: "",
            };
        }
        case "adjustment":
            return {
                text: `${by} set this student's adjustment to ${english("{count} {count, plural, one {point} other {points}}", { count: change.points })}.`,
                detail: change.note,
            };
        case "submission":
            return {
                text: `${by} submitted commit ${change.commit.slice(0, 7)}.`,
                detail: `Pushed ${dateWords(change.pushedAt)}.`,
            };
        case "late-days": {
            const days = english("{days, plural, one {# late day is} other {# late days are}}", { days: change.days });
            const done = change.isReturn
                ? "Late days that were not needed came back"
                : "The student or their team changed their late days";
            return { text: `${done}: ${days} spent.`, detail: "" };
        }
        case "regrade-request":
        case "regrade-answer": {
            const points = english("{points, plural, one {# point} other {# points}}", { points: change.points });
            const done =
                change.kind === "regrade-request"
                    ? "A regrade was requested for"
                    : `${by} answered the regrade request for`;
            return { text: `${done} ${titleOf(change.step)}, at ${points}.`, detail: change.text };
        }
        case "release":
            return { text: `${by} ${change.released ? "released the mark" : "withdrew the release"}.`, detail: "" };
        case "verify-again":
            return { text: `${by} asked for a new ${lesson.project ? "run of the tests" : "replay"}.`, detail: "" };
        case "acceptance": {
            const done = change.accepted ? "accepted" : "withdrew the acceptance of";
            return { text: `${by} ${done} the unverified steps.`, detail: "" };
        }
        case "extension": {
            const done =
                change.due === null ? "removed the extension" : `gave an extension until ${dateWords(change.due)}`;
            return { text: `${by} ${done}.`, detail: "" };
        }
    }
}

const SENT_WORDS: Record<SentScore["state"], string> = {
    sent: "The LMS accepted",
    refused: "The LMS refused",
    waiting: "Drydock could not send",
    kept: "The LMS kept a teacher's grade instead of",
    held: "Drydock has not yet sent",
};

/** Oldest first, by the server's clock. */
export function timelineOf(lesson: BoardLesson, result: Result | undefined, history: MarkHistory): TimelineEntry[] {
    const passes = Object.entries(result?.steps ?? {}).flatMap(([id, { pass }]) => {
        // nobody reports a project's items: its history has the submissions
        if (!pass || lesson.project) return [];
        const title = titleIn(lesson, id);
        const first = {
            at: (pass.first ?? pass).receivedAt,
            text: `${title} was ${lesson.steps.find(step => step.id === id)?.manual ? "handed in" : "reported as passed"}.`,
            detail: "",
        };
        const text = `The verified work on ${title} arrived. Lateness is judged by this time.`;
        return pass.first ? [first, { at: pass.receivedAt, text, detail: "" }] : first;
    });
    return [
        ...passes,
        ...history.events.map(event => ({ at: event.at, ...describe(event, lesson) })),
        ...history.sent.map(({ at, state, earned, possible, link, reason }) => ({
            at,
            text: `${SENT_WORDS[state]} ${pointsWords(earned, possible)} for "${link}".`,
            detail: reason ?? "",
        })),
    ].sort((one, other) => one.at - other.at);
}
