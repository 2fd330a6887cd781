/** Security headers of the preview. */

/**
 * The runner's host document, relative to the page. It carries its policy in a meta element, so it works without headers.
 * It must not get the page's policy as well: that forbids the inline scripts of the guest's pages, and being framed.
 * A service worker serves it like any other file of the page; the runner's script is a hashed file in assets/.
 */
export const RUNNER_FILE = "preview-runner.html";

/** In place of the page's. The policy repeats the meta element; the other two headers have no equivalent in markup. */
export const runnerHeaders: Readonly<Record<string, string>> = {
    "Content-Security-Policy":
        "default-src blob: data: 'unsafe-inline' 'unsafe-eval'; frame-src 'none'; object-src 'none'; form-action 'none'",
    "X-DNS-Prefetch-Control": "off",
    "Connection-Allowlist": "(response-origin)",
};

/** The page's `frame-src` directive: 'self' is for the runner's host document. */
export const previewFrameSources = (previews: readonly string[]): string => ["frame-src 'self'", ...previews].join(" ");

/** Origins that the host has configured: see second-origin.ts. */
interface Configured {
    page: string;
    previews: readonly string[];
}

/** Ports are ignored: behind a proxy, the one in the Host header depends on the proxy. */
const names = (hostHeader: string | undefined, origin: string): boolean =>
    hostHeader?.toLowerCase().replace(/:\d{1,5}$/, "") === new URL(origin).hostname;

/** `configured`, if the request is for its page. */
export const configuredOrigins = (hostHeader: string | undefined, configured?: Configured): Configured | undefined =>
    configured && names(hostHeader, configured.page) ? configured : undefined;

/** Who may frame the preview's documents, if the request is for one of the configured preview origins. */
export const configuredEmbedders = (hostHeader: string | undefined, configured?: Configured): string[] | undefined =>
    configured?.previews.some(origin => names(hostHeader, origin)) ? [configured.page] : undefined;
