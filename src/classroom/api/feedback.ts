/** What a student gets of a mark that staff have released, in the page and as a file. */
import * as v from "valibot";
import { itemResultSchema, STATUS_WORDS } from "../../course/project/results";
import { plural } from "../../shared/text/plural";

export const commentSchema = v.object({
    text: v.string(),
    deduction: v.optional(v.number()),
    /** The line that it is about. */
    at: v.optional(v.object({ path: v.string(), line: v.number() })),
});
export type Comment = v.InferOutput<typeof commentSchema>;

export const feedbackSchema = v.object({
    title: v.string(),
    points: v.number(),
    possible: v.number(),
    items: v.array(
        v.object({
            title: v.string(),
            points: v.number(),
            possible: v.number(),
            /** Of a project's test. */
            result: v.optional(itemResultSchema),
            comments: v.array(commentSchema),
        }),
    ),
    /** Sentences on lateness, adjustments and the run. */
    notes: v.array(v.string()),
});
export type Feedback = v.InferOutput<typeof feedbackSchema>;

export const commentWords = ({ text, deduction, at }: Comment): string =>
    `${at ? `${at.path}, line ${at.line}: ` : ""}${text}${deduction ? ` (−${plural(deduction, "point")})` : ""}`;

const indented = (text: string, spaces: number): string => text.replace(/^/gm, " ".repeat(spaces));

export function feedbackText({ title, points, possible, items, notes }: Feedback): string {
    const lines = items.flatMap(({ result, comments, ...item }) => [
        "",
        `${item.title}: ${item.points} of ${item.possible}${result ? `, ${STATUS_WORDS[result.status]}` : ""}`,
        ...[result?.why ?? [], ...comments.map(commentWords)].flat().map(text => indented(text, 2)),
        ...(result?.log ? [indented(result.log.trimEnd(), 6)] : []),
    ]);
    return [`${title}: ${points} of ${plural(possible, "point")}`, ...notes, ...lines, ""].join("\n");
}
