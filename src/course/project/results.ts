/** What a run of a project's rubric found. Class servers and `grades` store it. */
import type { Translatable } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import { plainText } from "../../shared/text/plain-text";
import * as v from "valibot";

export const itemResultSchema = v.object({
    /** "not-run": an item that it needs has failed. "review": the run proves nothing, so a person decides. */
    status: v.picklist(["passed", "failed", "not-run", "review"]),
    /** Only of a hidden item, whose own title students do not have. */
    title: v.exactOptional(v.string()),
    why: v.exactOptional(v.string()),
    /** The end of what a command or a check printed. */
    log: v.exactOptional(v.string()),
});
export type ItemResult = v.InferOutput<typeof itemResultSchema>;

export const rubricRunSchema = v.object({
    /** By item id. Those that are marked by hand are absent, and so are hidden ones if the lesson lacks their checks. */
    items: v.record(v.string(), itemResultSchema),
    /** Sentences on what differed from the student's own computer, such as an image that stood in for another. */
    notes: v.array(v.string()),
    /** Only if the run had internet access: the hosts to which it connected. */
    internet: v.exactOptional(v.object({ hosts: v.array(v.string()) })),
});
export type RubricRun = v.InferOutput<typeof rubricRunSchema>;

/** As the student's own page has it: with messages beside the English, from which they read it in their language. */
export type ShownItem = ItemResult & { text?: Translatable };
export interface ShownRun extends RubricRun {
    items: Record<string, ShownItem>;
    /** In the order of `notes`. */
    noteTexts?: Translatable[];
}

/** For staff and the command line. */
export const STATUS_WORDS: Record<ItemResult["status"], string> = {
    passed: "passed",
    failed: "failed",
    "not-run": "not run",
    review: "needs review",
};

export const needsReview = ({ items }: RubricRun): boolean =>
    Object.values(items).some(({ status }) => status === "review");

/** Characters. */
const [LONGEST_REASON, LONGEST_LOG] = [600, 4_000];

/** Part of the reason and the log comes from the student's programs, and goes to an instructor's terminal. */
export function result(status: ItemResult["status"], text: Translatable, log = ""): ShownItem {
    const english = inEnglish(text);
    const why = plainText(english).slice(0, LONGEST_REASON);
    return {
        status,
        why,
        ...(why === english && { text }),
        ...(log && { log: plainText(log).slice(-LONGEST_LOG) }),
    };
}
