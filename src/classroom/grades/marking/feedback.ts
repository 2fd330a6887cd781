import { msg, type Message } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import type { RubricRun } from "../../../course/project/results";
import type { Comment, Feedback, ShownComment } from "../../api/feedback";
import type { Outline } from "../../outline/outline";
import type { Assessment } from "./assessment";
import type { LessonMark, StepMark } from "./mark";

export interface Explanations {
    run: RubricRun | undefined;
    /** By step id. */
    comments: Readonly<Record<string, readonly Comment[]>>;
    assessment: Assessment | undefined;
}

const NOT_OWN = msg("Not accepted as your own work.");

const decisionsOn = ({ override, copy }: StepMark): ShownComment[] =>
    override ? [{ text: override.note }] : copy === "refused" ? [{ text: inEnglish(NOT_OWN), message: NOT_OWN }] : [];

export function feedbackOf(
    { title }: Outline,
    { points, possible, steps }: LessonMark,
    { run, comments, assessment }: Explanations,
): Feedback {
    const { latePenalty, adjustment } = assessment ?? {};
    const [results, written] = [new Map(Object.entries(run?.items ?? {})), new Map(Object.entries(comments))];
    const items = steps.map(step => ({
        title: results.get(step.id)?.title ?? step.title,
        points: step.points,
        possible: step.possible,
        result: results.get(step.id),
        comments: [...(written.get(step.id) ?? []), ...decisionsOn(step)],
    }));
    const noteTexts: Message[] = [];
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
