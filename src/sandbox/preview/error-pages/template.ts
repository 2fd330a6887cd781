/** Static text without scripts; everything from outside is escaped. The service worker uses this, so it formats no messages. */
import type { Translatable } from "../../../shared/i18n/message";
import { escapeHtml } from "../../../shared/text/escape-html";

export interface OwnPage<Text = Translatable> {
    /** Of a page that the service worker makes: the bridge frame finds its translation by this. */
    name?: string;
    status: number;
    title: Text;
    /** What happened, a sentence. */
    message: Text;
    /** What to look at: plain text, with code in backticks. */
    advice: readonly Text[];
    /** Seconds until the page tries again by itself; undefined: only the button does. */
    retry?: number;
    /** The page is shown where its link "Try again" could not work. */
    withoutLink?: boolean;
}

export interface WordedPage extends OwnPage<string> {
    /** As a BCP 47 tag. */
    language: string;
    /** The link's text. */
    tryAgain: string;
    /** Explains `retry`. */
    triesAgain?: string | undefined;
}

const withCode = (text: string): string => escapeHtml(text).replace(/`([^`]*)`/g, "<code>$1</code>");

const style = `
:root { --ink: light-dark(#1f2328, #e2e6eb); --soft: light-dark(#59636e, #9aa4af); --back: light-dark(#fff, #16191f);
--line: light-dark(#d1d9e0, #363c44); --code: light-dark(#f0f2f5, #23272d); --accent: light-dark(#0b63c4, #6cb0ff); }
body { margin: 0; padding: 2rem 1.5rem; font: 15px/1.55 system-ui, sans-serif; color: var(--ink); background: var(--back); }
main { max-width: 40rem; }
h1 { font-size: 1.2rem; line-height: 1.3; margin: 0 0 .6rem; }
p { margin: 0 0 1rem; } ul { margin: 0 0 1.4rem; padding-left: 1.2rem; color: var(--soft); } li { margin: .25rem 0; }
code { font: .9em ui-monospace, monospace; background: var(--code); padding: .1em .35em; border-radius: 3px; color: var(--ink); white-space: nowrap; }
a { display: inline-block; padding: .35rem .9rem; border: 1px solid var(--line); border-radius: 4px; color: var(--accent); text-decoration: none; }
a:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
small { color: var(--soft); margin-left: .8rem; }`;

export function bodyOf(page: WordedPage): string {
    const again = page.triesAgain === undefined ? "" : `<small>${escapeHtml(page.triesAgain)}</small>`;
    return `<main><h1>${escapeHtml(page.title)}</h1><p role="status">${withCode(page.message)}</p><ul>${page.advice.map(line => `<li>${withCode(line)}</li>`).join("")}</ul>
${page.withoutLink ? "" : `<p><a href="">${escapeHtml(page.tryAgain)}</a>${again}</p>`}</main>`;
}

/** The page as HTML. It needs no script: the browser's refresh tries again. `colorScheme`: as in CSS. */
export function htmlOf(page: WordedPage, colorScheme = "light dark"): string {
    const refresh = page.retry === undefined ? "" : `<meta http-equiv="refresh" content="${page.retry}">`;
    return `<!doctype html><html lang="${escapeHtml(page.language)}" data-drydock-page="${page.name ?? ""}" style="color-scheme: ${escapeHtml(colorScheme)}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">${refresh}
<title>${escapeHtml(page.title)}</title><style>${style}</style></head>
<body>${bodyOf(page)}</body></html>`;
}

/** The same as plain text, for programs. */
function pageText(page: WordedPage): string {
    return [page.title, page.message, ...page.advice].join("\n").replaceAll("`", "") + "\n";
}

/** Status, headers and body of an own page. */
export function partsOf(
    page: WordedPage,
    navigation: boolean,
    colorScheme?: string,
): { status: number; headers: [string, string][]; body: string } {
    return {
        status: page.status,
        headers: [
            ["Content-Type", navigation ? "text/html; charset=utf-8" : "text/plain; charset=utf-8"],
            [
                "Content-Security-Policy",
                "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'",
            ],
            ["Cache-Control", "no-store"],
            ["X-Drydock-Page", String(page.status)],
        ],
        body: navigation ? htmlOf(page, colorScheme) : pageText(page),
    };
}
