/** The pages of a launch are rendered here and not built with the app: each is the response to a POST, in a frame. */
import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";
import { embeddedText } from "../../../../shared/text/embedded-text";
import { markup, type Markup } from "../../../grades/report/markup";

export interface Page {
    title: string;
    body: Markup;
    /** A function of page.js, and its argument. */
    step?: { name: "login" | "confirm" | "offer" | "open" | "submit" | "registered"; [more: string]: unknown };
    /** Whether the LMS may show it in a frame. */
    framed: boolean;
}

// Browsers hash the text with Unix line endings, whatever a checkout has.
const script = embeddedText(new URL("./page.js", import.meta.url)).replaceAll("\r", "");
const style = embeddedText(new URL("./page.css", import.meta.url)).replaceAll("\r", "");

const sourceOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

const POLICY = `default-src 'none'; script-src ${sourceOf(script)}; style-src ${sourceOf(style)}; base-uri 'none'`;

export function sendPage(response: ServerResponse, status: number, { title, body, step, framed }: Page): void {
    // Any site may frame: an LMS's pages often have other origins than its endpoints, and may be framed themselves.
    response.setHeader("Content-Security-Policy", framed ? POLICY : `${POLICY}; frame-ancestors 'none'`);
    if (framed) {
        // an LMS that uses a pop-up for the picker or the registration must stay its opener
        response.removeHeader("Cross-Origin-Opener-Policy");
        response.removeHeader("Cross-Origin-Resource-Policy");
    }
    const content = markup`<title>${title}</title>
<body data-step="${JSON.stringify(step ?? {})}">
<main><h1><bdi>${title}</bdi></h1>${body}<noscript>Turn on JavaScript to continue.</noscript></main>`;
    response.writeHead(status, { "Content-Type": "text/html; charset=utf-8" }).end(`<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>${style}</style>
${content.source}
<script type="module">${script}</script>
`);
}
