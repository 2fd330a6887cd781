/** Assignment and Grade Services. A line item is a column of the platform's gradebook. */
import * as v from "valibot";
import { SCOPE } from "./names";
import { identifier } from "./people";
import type { PlatformClient } from "./platform-client";
import { parseResponse } from "./request";

export interface Score {
    user: string;
    earned: number;
    possible: number;
    isComplete: boolean;
    /** Milliseconds since 1970. The platform keeps the score with the latest. */
    at: number;
}

export async function sendScore(client: PlatformClient, lineItem: string, score: Score): Promise<void> {
    const url = new URL(lineItem);
    // Moodle's line items have a query
    url.pathname = `${url.pathname.replace(/\/$/, "")}/scores`;
    await client.call(SCOPE.score, {
        url: url.href,
        headers: { "Content-Type": "application/vnd.ims.lis.v1.score+json" },
        body: JSON.stringify({
            userId: score.user,
            scoreGiven: score.earned,
            scoreMaximum: score.possible,
            activityProgress: score.isComplete ? "Completed" : "InProgress",
            // also for unfinished work: with any other value, a gradebook may ignore the points
            gradingProgress: "FullyGraded",
            timestamp: new Date(score.at).toISOString(),
        }),
    });
}

const LINE_ITEM = "application/vnd.ims.lis.v2.lineitem+json";
const LINE_ITEMS = "application/vnd.ims.lis.v2.lineitemcontainer+json";

const lineItemSchema = v.object({ id: v.string(), resourceLinkId: v.fallback(identifier, "") });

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
