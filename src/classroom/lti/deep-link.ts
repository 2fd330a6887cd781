/** The response to a deep linking request. */
import { randomUUID } from "node:crypto";
import type { DeepLinkRequest, Launch } from "./launch";
import { CLAIM, LTI_VERSION } from "./names";
import type { Tool } from "./platform-client";

export interface NewLink {
    title: string;
    /** Optional in the standard, but not for every platform. */
    url: string;
    custom: Record<string, string>;
    /** 0: no gradebook column. */
    points: number;
}

/** A signed token. No links: the user has cancelled. */
export async function deepLinkResponse(
    tool: Tool,
    { issuer, clientId, deployment }: Launch,
    { acceptsLineItem, data }: DeepLinkRequest,
    links: readonly NewLink[],
): Promise<string> {
    const claims = {
        iss: clientId,
        aud: issuer,
        nonce: randomUUID(),
        [CLAIM.messageType]: "LtiDeepLinkingResponse",
        [CLAIM.version]: LTI_VERSION,
        [CLAIM.deployment]: deployment,
        [CLAIM.deepLinkingData]: data,
        [CLAIM.contentItems]: links.map(({ points, ...link }) => ({
            type: "ltiResourceLink",
            ...link,
            ...(acceptsLineItem && points > 0 && { lineItem: { label: link.title, scoreMaximum: points } }),
        })),
    };
    return (await tool.key()).sign(claims, tool.now());
}
