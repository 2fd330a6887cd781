import * as v from "valibot";
import { msg, type Message } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import type { ItemResult, RubricRun } from "../../../course/project/results";
import { regradeSchema, type Comment, type Feedback, type Regrade, type ShownComment } from "../../api/feedback";
import type { Outline } from "../../outline/outline";
import type { Assessment } from "./assessment";
import type { LessonMark, StepMark } from "./mark";

export interface Explanations {
    run: RubricRun | undefined;
    /** By step id. */
    comments: Readonly<Record<string, Comment[]>>;
    assessment: Assessment | undefined;
    /** By step id. */
    regrades?: Readonly<Record<string, Regrade>> | undefined;
}

const NOT_OWN = msg("Not accepted as your own work.");

const decisionsOn = ({ override, copy }: StepMark): ShownComment[] =>
    override ? [{ text: override.note }] : copy === "refused" ? [{ text: inEnglish(NOT_OWN), message: NOT_OWN }] : [];

/** Code and quoted output stay in one piece, whatever they say. */
const QUOTED = /`[^`]*`|"[^"]*"/g;
const SENTENCE = new RegExp(`(?:${QUOTED.source}|[^])+?(?:[.!?](?=\\s)|$)\\s*`, "g");
const ADVICE = /\bcheck again\b|^(Try again|Press Check|Run the command again)\b/i;

const isAdvice = (text: string): boolean => ADVICE.test(text.replace(QUOTED, ""));

/** Checks are worded for a lesson, in which the student can still try again. Runs are stored with those words. */
function withoutAdvice({ why = "", ...result }: ItemResult): ItemResult {
    const facts = (why.match(SENTENCE) ?? []).map(sentence => {
        if (!isAdvice(sentence)) return sentence;
        const [fact] = sentence.split(": ") as [string];
        return isAdvice(fact) ? "" : `${fact}. `;
    });
    const text = facts.join("").trim();
    return text === "" ? result : { ...result, why: text };
}

export function feedbackOf(
    { title }: Outline,
    { points, possible, steps }: LessonMark,
    { run, comments, assessment, regrades = {} }: Explanations,
): Feedback {
    const { latePenalty, lateDays, adjustment } = assessment ?? {};
    const [results, written] = [new Map(Object.entries(run?.items ?? {})), new Map(Object.entries(comments))];
    const disputes = new Map(Object.entries(regrades));
    const items = steps.map(step => ({
        id: step.id,
        title: results.get(step.id)?.title ?? step.title,
        points: step.points,
        possible: step.possible,
        result: results.has(step.id) ? withoutAdvice(results.get(step.id)!) : undefined,
        comments: [...(written.get(step.id) ?? []), ...decisionsOn(step)],
        ...(disputes.has(step.id) && { regrade: v.parse(regradeSchema, disputes.get(step.id)) }),
    }));
    const noteTexts: Message[] = [];
    if (lateDays)
        noteTexts.push(
            msg("{days, plural, one {# late day was} other {# late days were}} spent on it.", { days: lateDays }),
        );
    if (latePenalty)
        noteTexts.push(
            msg("Late: {percent, number} % of the points below are deducted.", { percent: Math.min(100, latePenalty) }),
        );
    if (adjustment) {
        const { points: change, note } = adjustment;
        noteTexts.push(
            change < 0
                ? msg("{points, plural, one {# point} other {# points}} deducted for you: {note}", {
                      points: -change,
                      note,
                  })
                : msg("{points, plural, one {# point} other {# points}} added for you: {note}", {
                      points: change,
                      note,
                  }),
        );
    }
    return {
        title,
        points,
        possible,
        items,
        notes: [...noteTexts.map(text => inEnglish(text)), ...(run?.notes ?? [])],
        noteTexts,
    };
}
