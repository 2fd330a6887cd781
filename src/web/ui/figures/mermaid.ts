/**
 * Draws Mermaid diagrams as images. Mermaid lays a diagram out in a live document, where an author's text could make it
 * request an image or a style sheet. So it works in a frame of its own, whose policy forbids every request and every
 * further script, and the page shows only the finished SVG, as an image.
 */
import script from "@mermaid-js/tiny/dist/mermaid.tiny.js?url";
import { msg } from "../../../shared/i18n/message";
import { INK, MUTED, PALETTE } from "../../../course/format/diagrams/palette";
import { LIMITS } from "../../../course/format/read/limits";
import { encodeText, toBase64 } from "../../../shared/bytes/bytes";
import { DrydockError, messageOf } from "../../../shared/errors";
import { element } from "../common/element";

/** Two data: URLs. */
export interface Drawing {
    light: string;
    dark: string;
}

interface Mermaid {
    initialize(config: object): void;
    render(id: string, code: string): Promise<{ svg: string }>;
}

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

let loading: Promise<Mermaid> | undefined;
/** Mermaid has one configuration, so diagrams take turns. */
let last: Promise<unknown> = Promise.resolve();

/** Rejects with "diagram.not-loaded" and "diagram.invalid". */
export function drawMermaid(code: string): Promise<Drawing> {
    const drawing = last.then(async () => {
        const mermaid = await (loading ??= load());
        try {
            return { light: await render(mermaid, code, 0), dark: await render(mermaid, code, 1) };
        } catch (cause) {
            // an error of the frame is no instance of this window's Error
            const reason = (cause as Partial<Error> | undefined)?.message ?? messageOf(cause);
            throw new DrydockError(
                "diagram.invalid",
                msg("Mermaid could not draw this diagram."),
                reason.slice(0, 500),
                {
                    cause,
                },
            );
        }
    });
    last = drawing.catch(() => undefined); // its caller has the error
    return drawing;
}

async function load(): Promise<Mermaid> {
    // not about:blank, whose requests bypass the service worker in Chromium; not `hidden`, or text could not be measured
    const frame = element("iframe", {
        className: "mermaid-frame",
        srcdoc: "<!doctype html>",
        title: "Mermaid",
        inert: true,
    });
    await new Promise(loaded => {
        frame.onload = loaded;
        document.body.append(frame);
    });
    const { head } = frame.contentDocument!;
    await new Promise(ended =>
        head.append(element("script", { src: new URL(script, document.baseURI).href, onload: ended, onerror: ended })),
    );
    head.append(element("meta", { httpEquiv: "Content-Security-Policy", content: POLICY }));
    const { mermaid } = frame.contentWindow as { mermaid?: Mermaid };
    if (mermaid) return mermaid;
    frame.remove();
    loading = undefined;
    throw new DrydockError(
        "diagram.not-loaded",
        msg("Could not load this diagram."),
        msg("Check your connection and reload the page."),
    );
}

async function render(mermaid: Mermaid, code: string, theme: 0 | 1): Promise<string> {
    if (code.length > LIMITS.mermaid) throw new RangeError(`It has more than ${LIMITS.mermaid} characters.`);
    mermaid.initialize({
        startOnLoad: false,
        securityLevel: "strict",
        suppressErrorRendering: true,
        htmlLabels: false,
        theme: "base",
        themeVariables: colours(theme),
    });
    const holder = element("template", { innerHTML: (await mermaid.render("diagram", code)).svg });
    const svg = holder.content.querySelector("svg")!;
    const { width, height } = svg.viewBox.baseVal;
    svg.removeAttribute("style");
    svg.setAttribute("width", String(width));
    svg.setAttribute("height", String(height));
    return `data:image/svg+xml;base64,${toBase64(encodeText(new XMLSerializer().serializeToString(svg)))}`;
}

function colours(theme: 0 | 1): object {
    const { grey, blue, green, amber } = PALETTE;
    return {
        darkMode: theme === 1,
        fontFamily: getComputedStyle(document.body).fontFamily,
        fontSize: "14px",
        background: grey.fill[theme],
        textColor: INK[theme],
        lineColor: MUTED[theme],
        primaryColor: blue.fill[theme],
        primaryBorderColor: blue.stroke[theme],
        primaryTextColor: INK[theme],
        secondaryColor: green.fill[theme],
        tertiaryColor: grey.fill[theme],
        tertiaryBorderColor: grey.stroke[theme],
        edgeLabelBackground: grey.fill[theme],
        noteBkgColor: amber.fill[theme],
        noteBorderColor: amber.stroke[theme],
        noteTextColor: INK[theme],
    };
}
