/** Assignment and Grade Services. A line item is a column of the platform's gradebook. */
import * as v from "valibot";
import { SCOPE } from "./names";
import { identifier } from "./people";
import type { PlatformClient } from "./platform-client";
import { productOf } from "./products";
import { parseResponse, StatusError } from "./request";

export interface Score {
    user: string;
    earned: number;
    possible: number;
    isComplete: boolean;
    /** The teacher and the student see it beside the grade. */
    comment?: string | undefined;
    /** Milliseconds since 1970. The platform keeps the score with the latest. */
    at: number;
    /** When the work was done; null if the mark has only overrides. */
    workedAt: number | null;
    /** Canvas counts these as attempts, and judges lateness by the last. */
    isNewSubmission: boolean;
}

function below(lineItem: string, service: "scores" | "results"): URL {
    const url = new URL(lineItem);
    // Moodle's line items have a query
    url.pathname = `${url.pathname.replace(/\/$/, "")}/${service}`;
    return url;
}

/** Only for the platforms that document these fields: another, such as Sakai, may refuse a field that it does not know. */
function submissionFields(lineItem: string, { workedAt, isNewSubmission }: Score): object {
    const product = productOf(lineItem);
    const isTimed = workedAt !== null && (product === "canvas" || product === "blackboard");
    return {
        ...(isTimed && { submission: { submittedAt: new Date(workedAt).toISOString() } }),
        ...(product === "canvas" && {
            "https://canvas.instructure.com/lti/submission": { new_submission: isNewSubmission },
        }),
    };
}

export async function sendScore(client: PlatformClient, lineItem: string, score: Score): Promise<void> {
    await client.call(SCOPE.score, {
        url: below(lineItem, "scores").href,
        headers: { "Content-Type": "application/vnd.ims.lis.v1.score+json" },
        body: JSON.stringify({
            userId: score.user,
            scoreGiven: score.earned,
            scoreMaximum: score.possible,
            comment: score.comment,
            activityProgress: score.isComplete ? "Completed" : "InProgress",
            // also for unfinished work: with any other value, a gradebook may ignore the points
            gradingProgress: "FullyGraded",
            timestamp: new Date(score.at).toISOString(),
            ...submissionFields(lineItem, score),
        }),
    });
}

/** A user's grade in the platform's gradebook. */
export interface Result {
    user: string;
    /** Of the maximum, usually from 0 to 1. undefined if the grade was cleared. */
    share: number | undefined;
}

const RESULTS = "application/vnd.ims.lis.v2.resultcontainer+json";

const resultSchema = v.pipe(
    v.object({ userId: identifier, resultScore: v.nullish(v.number()), resultMaximum: v.nullish(v.number()) }),
    v.transform(({ userId, resultScore, resultMaximum }): Result => ({
        user: userId,
        share: typeof resultScore === "number" ? resultScore / (resultMaximum || 1) : undefined,
    })),
);

/** Of one user, or of all. undefined if the platform does not show them. */
export async function readResults(
    client: PlatformClient,
    lineItem: string,
    user?: string,
): Promise<Result[] | undefined> {
    if (!(await client.grants(SCOPE.results))) return undefined;
    const url = below(lineItem, "results");
    if (user !== undefined) url.searchParams.set("user_id", user);
    try {
        return await client.list(SCOPE.results, url.href, RESULTS, v.array(resultSchema));
    } catch (thrown) {
        if (thrown instanceof StatusError && [400, 401, 403, 404, 422].includes(thrown.status)) return undefined;
        throw thrown;
    }
}

const LINE_ITEM = "application/vnd.ims.lis.v2.lineitem+json";
const LINE_ITEMS = "application/vnd.ims.lis.v2.lineitemcontainer+json";

const lineItemSchema = v.object({ id: v.string(), resourceLinkId: v.fallback(identifier, "") });

export const isNotFound = (thrown: unknown): boolean =>
    thrown instanceof StatusError && [404, 410].includes(thrown.status);

/** Never rejects: false unless the platform confirms it. A score's 404 alone may be about the user. */
export async function isLineItemGone(client: PlatformClient, lineItem: string): Promise<boolean> {
    try {
        const scope = (await client.grants(SCOPE.lineItems)) ? SCOPE.lineItems : SCOPE.readLineItems;
        await client.call(scope, { url: lineItem, headers: { Accept: LINE_ITEM } });
        return false;
    } catch (thrown) {
        return isNotFound(thrown);
    }
}

/** The URL of a link's line item. It is looked up first, because the response to an earlier creation may have been lost. */
export async function ensureLineItem(
    client: PlatformClient,
    lineItems: string,
    link: { id: string; title: string },
    points: number,
): Promise<string> {
    const search = new URL(lineItems);
    search.searchParams.set("resource_link_id", link.id);
    const listed = await client.list(SCOPE.lineItems, search.href, LINE_ITEMS, v.array(lineItemSchema));
    const found = listed.find(({ resourceLinkId }) => resourceLinkId === link.id);
    if (found) return found.id;
    const response = await client.call(SCOPE.lineItems, {
        url: lineItems,
        headers: { "Content-Type": LINE_ITEM, Accept: LINE_ITEM },
        // Open edX takes only a whole maximum. Platforms scale each score to it.
        body: JSON.stringify({ label: link.title, scoreMaximum: Math.ceil(points), resourceLinkId: link.id }),
    });
    return parseResponse(lineItemSchema, response).id;
}
