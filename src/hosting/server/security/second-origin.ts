/** A second origin for the preview that the host has configured, and the command-line options for it. */
import { getDomain } from "tldts";
import { DrydockError } from "../../../shared/errors";
import type { Origins } from "./headers";

/** The address of a preview in its own tab has one digit for the origin; more than a few gain nothing. */
const MOST_ORIGINS = 4;

/** For `parseArgs`. */
export const secondOriginFlags = {
    "preview-origin": { type: "string", multiple: true },
    "page-origin": { type: "string" },
    "allow-same-site": { type: "boolean" },
} as const;

export interface SecondOriginFlags {
    "preview-origin"?: string[];
    "page-origin"?: string;
    "allow-same-site"?: boolean;
}

const refusal = (message: string, advice: string) => new DrydockError("preview.origin", message, advice);

/** undefined if no second origin is asked for. Throws "preview.origin". */
export function secondOriginOf(flags: SecondOriginFlags): Origins | undefined {
    const { "preview-origin": given = [], "page-origin": pageOrigin, "allow-same-site": allowSameSite } = flags;
    if (given.length === 0 && pageOrigin === undefined && !allowSameSite) return undefined;
    if (given.length === 0 || pageOrigin === undefined)
        throw refusal(
            "A second origin needs both --preview-origin and --page-origin.",
            "For example: --page-origin https://docker.example.edu --preview-origin https://example-preview.net",
        );
    const page = parseOrigin(pageOrigin, "--page-origin");
    const previews = given.map(one => parseOrigin(one, "--preview-origin"));
    if (previews.length > MOST_ORIGINS)
        throw refusal(`--preview-origin is given ${previews.length} times.`, `Give at most ${MOST_ORIGINS}.`);
    for (const { hostname, origin } of previews) {
        if (hostname === page.hostname)
            throw refusal(
                `${origin} has the page's host name, so students' pages could read the page's cookies: a port does not separate them.`,
                "Give the preview a host name of its own, or leave out --preview-origin.",
            );
        const site = siteOf(hostname);
        if (site === siteOf(page.hostname) && !allowSameSite)
            throw refusal(
                `${origin} and the page are both under ${site}, so students' pages could read and set cookies for that whole domain.`,
                `Use another domain. If nothing under ${site} uses cookies, add --allow-same-site.`,
            );
    }
    return { page: page.origin, previews: [...new Set(previews.map(({ origin }) => origin))] };
}

/** The registrable domain, by the public suffix list: a.github.io and b.github.io share no cookies. */
const siteOf = (hostname: string): string => getDomain(hostname, { allowPrivateDomains: true }) ?? hostname;

function parseOrigin(text: string, flag: string): URL {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    // The origin goes into policies and header files, so its host must be a plain name or IPv4 address.
    if (!url || url.href !== `${url.origin}/` || !/^([a-z0-9-]+\.)*[a-z0-9-]+$/.test(url.hostname))
        throw refusal(
            `${flag} ${JSON.stringify(text)} is not an origin.`,
            "Give the scheme, the host name and at most a port, such as https://preview.example.net.",
        );
    const isLocal = /(^|\.)localhost$|^127(\.\d+){3}$/.test(url.hostname);
    if (url.protocol !== "https:" && !(url.protocol === "http:" && isLocal))
        throw refusal(
            `${flag} ${url.origin} does not use https, which the preview's service worker needs.`,
            "Use https, or leave out both options: the preview also works without a second origin.",
        );
    return url;
}
