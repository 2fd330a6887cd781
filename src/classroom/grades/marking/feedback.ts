import type { RubricRun } from "../../../course/project/results";
import { plural } from "../../../shared/text/plural";
import type { Comment, Feedback } from "../../api/feedback";
import type { Outline } from "../../outline/outline";
import type { Assessment } from "./assessment";
import type { LessonMark, StepMark } from "./mark";

export interface Explanations {
    run: RubricRun | undefined;
    /** By step id. */
    comments: Readonly<Record<string, readonly Comment[]>>;
    assessment: Assessment | undefined;
}

const decisionsOn = ({ override, copy }: StepMark): Comment[] =>
    override ? [{ text: override.note }] : copy === "refused" ? [{ text: "Not accepted as your own work." }] : [];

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
    const notes = [
        ...(latePenalty ? [`Late: ${Math.min(100, latePenalty)} % of the points below are deducted.`] : []),
        ...(adjustment
            ? [
                  `${plural(Math.abs(adjustment.points), "point")} ${adjustment.points < 0 ? "deducted" : "added"} for you: ${adjustment.note}`,
              ]
            : []),
        ...(run?.notes ?? []),
    ];
    return { title, points, possible, items, notes };
}
