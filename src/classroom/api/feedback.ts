/** What a student gets of a mark that staff have released, in the page and as a file. */
import * as v from "valibot";
import { msg, type Message } from "../../shared/i18n/message";
import { storedText } from "../../shared/i18n/stored-text";
import { t, translate } from "../../shared/i18n/translate";
import { itemResultSchema, type ItemResult } from "../../course/project/results";

export const commentSchema = v.object({
    text: v.string(),
    deduction: v.optional(v.number()),
    /** The line that it is about. */
    at: v.optional(v.object({ path: v.string(), line: v.number() })),
});
export type Comment = v.InferOutput<typeof commentSchema>;

/** `message`: for `storedText`, where the text is ours and not the staff's. */
const shownCommentSchema = v.object({ ...commentSchema.entries, message: v.optional(v.unknown()) });
export type ShownComment = v.InferOutput<typeof shownCommentSchema>;

/** A student's dispute of one item. */
export const regradeSchema = v.object({
    request: v.string(),
    /** null while the request is open. */
    answer: v.nullable(v.string()),
});
export type Regrade = v.InferOutput<typeof regradeSchema>;

export const feedbackSchema = v.object({
    title: v.string(),
    points: v.number(),
    possible: v.number(),
    items: v.array(
        v.object({
            id: v.string(),
            title: v.string(),
            points: v.number(),
            possible: v.number(),
            /** Of a project's test. */
            result: v.optional(itemResultSchema),
            comments: v.array(shownCommentSchema),
            regrade: v.optional(regradeSchema),
        }),
    ),
    /** Sentences on lateness, adjustments and the run. */
    notes: v.array(v.string()),
    /** For `storedText`: the messages of the first notes. */
    noteTexts: v.optional(v.array(v.unknown())),
});
export type Feedback = v.InferOutput<typeof feedbackSchema>;

export const feedbackNotes = ({ notes, noteTexts }: Feedback): string[] =>
    notes.map((note, index) => translate(storedText(noteTexts?.[index], note)));

export function commentWords({ text, message, deduction, at }: ShownComment): string {
    const said = storedText(message, text);
    const comment = at ? msg("{path}, line {line}: {comment}", { path: at.path, line: at.line, comment: said }) : said;
    return deduction
        ? t("{comment} (−{points, plural, one {# point} other {# points}})", { comment, points: deduction })
        : translate(comment);
}

export const regradeWords = ({ request, answer }: Regrade): string[] => [
    ...(request === "" ? [] : [t("Regrade request: {request}", { request })]),
    answer === null ? t("The request has not been answered yet.") : t("Answer: {answer}", { answer }),
];

const STATUSES: Record<ItemResult["status"], Message> = {
    passed: msg("passed", undefined, "a test"),
    failed: msg("failed", undefined, "a test"),
    "not-run": msg("not run", undefined, "a test"),
    review: msg("needs review", undefined, "a test"),
};

const indented = (text: string, spaces: number): string => text.replace(/^/gm, " ".repeat(spaces));

export function feedbackText(feedback: Feedback): string {
    const { title, points, possible, items } = feedback;
    const lines = items.flatMap(({ result, comments, regrade, ...item }) => [
        "",
        `${item.title}: ${t("{points, number} of {possible, number}", { points: item.points, possible: item.possible })}${result ? `, ${translate(STATUSES[result.status])}` : ""}`,
        ...[result?.why ?? [], ...comments.map(commentWords)].flat().map(text => indented(text, 2)),
        ...(result?.log ? [indented(result.log.trimEnd(), 6)] : []),
        ...(regrade ? regradeWords(regrade).map(text => indented(text, 2)) : []),
    ]);
    const total = t("{earned, number} of {possible, plural, one {# point} other {# points}}", {
        earned: points,
        possible,
    });
    return [`${title}: ${total}`, ...feedbackNotes(feedback), ...lines, ""].join("\n");
}
