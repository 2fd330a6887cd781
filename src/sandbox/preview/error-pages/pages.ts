/** The pages that the preview shows in place of the guest's. Static text without scripts; everything from outside is escaped. */
import { escapeHtml } from "../../../shared/text/escape-html";
import { portAdvice, type Publisher } from "./port-advice";

export interface OwnPage {
    status: number;
    title: string;
    /** What happened, a sentence. */
    message: string;
    /** What to look at: plain text, with code in backticks. */
    advice: readonly string[];
    /** Seconds until the page tries again by itself; undefined: only the button does. */
    retry?: number;
    /** The page is shown where its link "Try again" could not work. */
    withoutLink?: boolean;
}

export const pages = {
    noListener: (port: number, retry: boolean, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: `Nothing is responding on port ${port} yet`,
        message: `No process in the machine is listening on port ${port}.`,
        advice: portAdvice[publisher].noListener(port),
        ...(retry ? { retry: 3 } : {}),
    }),
    /** Docker's proxy accepts the connection and drops it when nothing in the container accepts it. */
    notReady: (port: number, retry: boolean, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: `The app on port ${port} is not responding yet`,
        message: `Port ${port} is published, but the connection closed without a response. The app may still be starting.`,
        advice: portAdvice[publisher].notReady(port),
        ...(retry ? { retry: 3 } : {}),
    }),
    brokenAnswer: (port: number, reason: string, publisher: Publisher = "docker"): OwnPage => ({
        status: 502,
        title: `The response from port ${port} is not valid`,
        message: `Something is listening on port ${port}, but its response could not be read: ${reason}`,
        advice: [
            "A program that has just started may not be ready yet.",
            `\`${portAdvice[publisher].logs}\` shows what the program printed about the request.`,
            "The program must speak HTTP. A database, for example, does not.",
        ],
    }),
    silent: (port: number, seconds: number, publisher: Publisher = "docker"): OwnPage => ({
        status: 504,
        title: `Port ${port} is not responding`,
        message: `The app on port ${port} accepted the request but did not respond within ${seconds} s.`,
        advice: [`\`${portAdvice[publisher].logs}\` shows what it has done so far.`, portAdvice[publisher].busy],
    }),
    outside: (host: string): OwnPage => ({
        status: 502,
        title: "This link leads out of the machine",
        message: `The link goes to ${host}. The preview shows only what runs in the machine.`,
        advice: ["Go back, or type a path in the address bar."],
    }),
    tooManyRedirects: (port: number): OwnPage => ({
        status: 502,
        title: "Too many redirects",
        message: `The page on port ${port} keeps redirecting.`,
        advice: ["`curl -i` shows where a response redirects to, in its Location header."],
    }),
    tooLarge: (mebibytes: number): OwnPage => ({
        status: 502,
        title: "This response is too large for the preview",
        message: `The preview shows or downloads at most ${mebibytes} MiB at once.`,
        advice: ["Use `curl` in the terminal."],
    }),
    blockedNavigation: (): OwnPage => ({
        status: 502,
        title: "The preview blocked a navigation",
        message:
            "A script tried to load another page in a way that the preview cannot follow, for example from `eval`.",
        advice: ["Type the path in the address bar."],
    }),
    flooded: (): OwnPage => ({
        status: 429,
        title: "The preview stopped this page",
        message: "The page sent thousands of messages without a pause.",
        advice: ["Look for an endless loop that sets cookies or changes the address."],
    }),
    noRunner: (): OwnPage => ({
        status: 503,
        title: "The preview could not start",
        message: "Its files could not be loaded from the server.",
        advice: ["Check the connection, then press Reload above."],
        withoutLink: true,
    }),
    pageGone: (): OwnPage => ({
        status: 503,
        title: "The machine's page is closed",
        message: "The machine runs in the Drydock tab, and that tab does not answer.",
        advice: ["Open Drydock again, start the container there, then try again."],
    }),
    updated: (): OwnPage => ({
        status: 503,
        title: "Drydock was updated",
        message: "The Drydock tab still runs the version from before the update.",
        advice: ["Reload that tab. Your files and progress are kept."],
    }),
    unknownPort: (): OwnPage => ({
        status: 404,
        title: "Which port?",
        message: "This address does not include a host port, and the page that linked to it does not reveal its port.",
        advice: ["Preview addresses look like `/p/5000/`: the port, then the path."],
    }),
    alone: (): OwnPage => ({
        status: 403,
        title: "Open this page from Drydock",
        message:
            "Pages of the machine are shown inside Drydock only, which keeps them from leading this tab elsewhere.",
        advice: ["Use the preview pane of the Drydock tab, or its button Open in a browser tab."],
    }),
    failed: (message: string, advice: string): OwnPage => ({
        status: 502,
        title: "The preview could not reach the machine",
        message,
        advice: [advice],
    }),
};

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

/** The page as HTML. It needs no script: the browser's refresh tries again. `colorScheme`: as in CSS. */
export function pageHtml(page: OwnPage, colorScheme = "light dark"): string {
    const refresh = page.retry === undefined ? "" : `<meta http-equiv="refresh" content="${page.retry}">`;
    const again = page.retry === undefined ? "" : `<small>This page tries again every ${page.retry} seconds.</small>`;
    return `<!doctype html><html lang="en" data-drydock-page style="color-scheme: ${escapeHtml(colorScheme)}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">${refresh}
<title>${escapeHtml(page.title)}</title><style>${style}</style></head>
<body><main><h1>${escapeHtml(page.title)}</h1><p role="status">${withCode(page.message)}</p><ul>${page.advice.map(line => `<li>${withCode(line)}</li>`).join("")}</ul>
${page.withoutLink ? "" : `<p><a href="">Try again</a>${again}</p>`}</main></body></html>`;
}

/** The same as plain text, for programs. */
export function pageText(page: OwnPage): string {
    return [page.title, page.message, ...page.advice].join("\n").replaceAll("`", "") + "\n";
}

/** Status, headers and body of an own page. */
export function pageParts(
    page: OwnPage,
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
        body: navigation ? pageHtml(page, colorScheme) : pageText(page),
    };
}
