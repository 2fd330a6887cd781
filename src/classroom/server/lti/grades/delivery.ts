/** The requests that put one grade into a column of the LMS. */
import type { PlatformClient } from "../../../lti/platform-client";
import { productOf } from "../../../lti/products";
import { StatusError } from "../../../lti/request";
import { readResults, sendScore, type Result, type Score } from "../../../lti/scores";
import type { Basis } from "../../../grades/marking/basis";
import type { DueGrade } from "../data/grades";
import type { Attempt } from "../data/scores";

/** Of the maximum: platforms round when they scale a score. */
const ROUNDING = 1e-5;

/** A score alone would look the same either way. Canvas keeps earlier comments, so verification has one too. */
const COMMENTS: Record<Basis, string | undefined> = {
    unverified: "Not verified: this score includes challenge steps that only the student's browser reports as passed.",
    verified: "The challenge steps in this score were checked by a replay.",
    none: undefined,
};

/** Whether the LMS's grade is none that it can have from here: the last that it accepted, or one sent since. */
function isForeign({ share }: Result, attempts: readonly Attempt[]): boolean {
    const accepted = attempts.findLastIndex(({ state }) => state === "sent");
    if (share === undefined) return accepted >= 0;
    return !attempts
        .slice(Math.max(0, accepted))
        .filter(({ state }) => state === "sent" || state === "waiting")
        .some(({ earned, possible }) => Math.abs(earned / possible - share) < ROUNDING);
}

/**
 * Canvas lets a score replace a teacher's grade. Its flag `prioritize_non_tool_grade` does not help, since it also
 * keeps the tool's own first mark. Moodle needs no check: a teacher's grade there overrides the tool's.
 */
export async function isChangedInLms(
    client: PlatformClient,
    lineItem: string,
    { user, overwrites }: DueGrade,
    attempts: readonly Attempt[],
): Promise<boolean> {
    if (overwrites || productOf(lineItem) !== "canvas") return false;
    const [result] = (await readResults(client, lineItem, user)) ?? [];
    return result !== undefined && isForeign(result, attempts);
}

/** `at`: the score's timestamp, which may be ahead of `now`. Rejects as `requestPlatform` does. */
export async function deliver(
    client: PlatformClient,
    lineItem: string,
    { user, earned, possible, complete, workedAt, submittedAt, basis, comment }: DueGrade,
    { at, now }: { at: number; now: number },
): Promise<void> {
    const score: Score = {
        user,
        earned,
        possible,
        at,
        isComplete: complete === 1,
        comment: [COMMENTS[basis ?? "none"], comment].filter(Boolean).join("\n\n") || undefined,
        // Canvas refuses a time in the future
        workedAt: workedAt === null ? null : Math.min(workedAt, now),
        isNewSubmission: complete === 1 && workedAt !== null && workedAt > (submittedAt ?? -Infinity),
    };
    try {
        await sendScore(client, lineItem, score);
    } catch (thrown) {
        const isOutOfAttempts = thrown instanceof StatusError && /number of allowed attempts/.test(thrown.message);
        if (!isOutOfAttempts || !score.isNewSubmission) throw thrown;
        await sendScore(client, lineItem, { ...score, isNewSubmission: false });
    }
}
