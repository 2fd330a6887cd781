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
export const previewFrameSources = (previews: readonly string[]): string =>
    ["frame-src 'self'", ...previews].join(" ");
