/** The files that other sites may use, and who may frame the embedded page. */
import { DrydockError } from "../../../shared/errors";

export const EMBED_PAGE = "embed.html";

/** Pages of other origins load the script, and show the badge of a link. `path`: as in site.json. */
export const isForOtherOrigins = (path: string): boolean => path === "embed.js" || path === "badge.svg";

/** They all go into one header. */
const MOST_ORIGINS = 50;

/**
 * `allowed`: besides the site itself; undefined for everybody. That takes no directive at all, because `*` would leave
 * out slides that are opened as a file.
 */
export const embedAncestors = (allowed: readonly string[] | undefined): string[] =>
    allowed ? [["frame-ancestors 'self'", ...allowed].join(" ")] : [];

/** Who may embed a site besides itself. */
export type EmbedOrigins = readonly string[] | "any";

/** As config.json and `embedAncestors` have them. */
export const listedOrigins = (allowed: EmbedOrigins | undefined): readonly string[] | undefined =>
    allowed === "any" ? undefined : allowed;

/** From the values of --embed-origin; undefined if there are none. Throws "embed.origin". */
export function embedOriginsOf(given: readonly string[] | undefined): EmbedOrigins | undefined {
    if (given === undefined) return undefined;
    if (given.includes("any")) {
        if (given.every(text => text === "any")) return "any";
        throw new DrydockError(
            "embed.origin",
            "--embed-origin any allows every page, so it cannot be combined with other values.",
            'Give either "any" or the origins.',
        );
    }
    const origins = [...new Set(given.filter(text => text !== "self").map(parseOrigin))];
    if (origins.length > MOST_ORIGINS)
        throw new DrydockError(
            "embed.origin",
            `--embed-origin is given ${origins.length} times.`,
            `Give at most ${MOST_ORIGINS}.`,
        );
    return origins;
}

function parseOrigin(text: string): string {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    // the origin goes into policies and header files
    if (url && url.href === `${url.origin}/` && /^https?:\/\/([a-z0-9-]+\.)*[a-z0-9-]+(:\d+)?$/.test(url.origin))
        return url.origin;
    throw new DrydockError(
        "embed.origin",
        `--embed-origin ${JSON.stringify(text)} is not an origin.`,
        'Give the scheme, the host name and at most a port, such as https://slides.example.edu, or "self" or "any".',
    );
}
