/** Puts the guest's response into this frame's document. */
import { deferred } from "../../../../shared/async/deferred";
import type { Content } from "../protocol";
import { address, baseUrl, decode, given, override, post, resolve } from "./context";
import { allLoaded, embedStyles, fill, isStyleSheet } from "./elements";
import { held, holdParsed, raw } from "./held-attributes";
import { adoptBase, scheduleRefresh, scrollToFragment } from "./location";
import { blobUrl } from "./resources";
import { HOOK } from "./rewrite-script";
import { prepareParsedScript, rewriteHandlers, runDeferredScripts } from "./scripts";

/** Milliseconds between two looks at the title. */
const WATCH_EVERY = 250;

export function download({ bytes, download: name = "" }: Content): void {
    const href = blobUrl(bytes, "application/octet-stream");
    Object.assign(document.createElement("a"), { href, download: name }).click();
}

/** An inert document: nothing in it loads or runs. */
function parse(content: Content): Document {
    const { type, bytes } = content;
    if (content.download === undefined && /^\s*(text\/html|application\/xhtml)/i.test(type)) {
        const declared = /<meta[^>]+charset[^>]+>/i.exec(String.fromCharCode(...bytes.subarray(0, 1024)))?.[0] ?? "";
        return new DOMParser().parseFromString(decode(bytes, `${type};${declared}`), "text/html");
    }
    const parsed = new DOMParser().parseFromString('<meta name="color-scheme" content="light dark">', "text/html");
    const add = (tag: string, fields: object) =>
        parsed.body.appendChild(Object.assign(parsed.createElement(tag), fields));
    const media = /^\s*(image|audio|video)\//i.exec(type)?.[1]?.toLowerCase();
    if (content.download !== undefined) add("p", { textContent: given.words.downloading });
    else if (media) add(media === "image" ? "img" : media, { src: blobUrl(bytes, type), controls: true, alt: "" });
    else add("pre", { textContent: decode(bytes, type) }).style.whiteSpace = "pre-wrap";
    return parsed;
}

/** Takes out what the browser would act on by itself, and returns the page's refresh. */
function prepareHead(parsed: Document): string | undefined {
    const declared = parsed.querySelector("base[href]")?.getAttribute("href");
    if (typeof declared === "string") address.base = resolve(declared)?.href;
    const base = parsed.querySelector("base") ?? parsed.createElement("base");
    raw.set(base, "href", baseUrl());
    parsed.head.prepend(base);
    const refresh = parsed.querySelector<HTMLMetaElement>("meta[http-equiv=refresh i]")?.content;
    // The page's own policy would refuse the blobs that stand for its files.
    const acting =
        "meta[http-equiv=refresh i], meta[http-equiv=content-security-policy i], meta[http-equiv=x-dns-prefetch-control i]";
    for (const element of parsed.querySelectorAll(`${acting}, link[rel~=preconnect i], link[rel~=dns-prefetch i]`))
        element.remove();
    return refresh;
}

/** Resolves when the element no longer holds up the parser. Images and the like load once they are in the document. */
function prepare(element: Element): Promise<unknown> | undefined {
    rewriteHandlers(element);
    if (element instanceof HTMLScriptElement) return prepareParsedScript(element);
    holdParsed(element);
    // The parser drops a first newline here, and the serializer does not put it back.
    if (/^(pre|textarea)$/.test(element.localName) && element.firstChild?.nodeValue?.startsWith("\n"))
        element.prepend("\n");
    const sheet = isStyleSheet(element) ? held(element, "href") : null;
    return sheet === null
        ? element.localName === "style"
            ? embedStyles(element)
            : undefined
        : fill(element, "href", sheet);
}

/** The document must be open. Its scripts and events come in the order that a browser gives them. */
export async function writeDocument(content: Content): Promise<void> {
    const parsed = parse(content);
    const refresh = prepareHead(parsed) ?? content.refresh;
    post({ kind: "title", title: parsed.title });
    await Promise.all([...parsed.querySelectorAll("*")].map(async element => prepare(element)));

    const written = deferred<void>();
    Object.assign(Reflect.get(window, HOOK) as object, { begin: adoptBase, written: written.resolve });
    const call = (name: string) =>
        Object.assign(parsed.createElement("script"), { text: `document.currentScript.remove(); ${HOOK}.${name}()` });
    parsed.querySelector("base")!.after(call("begin"));
    parsed.body.append(call("written"));
    holdLoadEvent(() => {
        post({ kind: "loaded" });
        if (refresh !== undefined) scheduleRefresh(refresh);
    });
    watchTitle(parsed.title);
    document.write(`<!doctype html>${parsed.documentElement.outerHTML}`);
    await written.promise;

    // The parser stays open meanwhile, so that DOMContentLoaded follows the deferred scripts.
    override(document, "readyState", () => "interactive");
    await runDeferredScripts();
    Reflect.deleteProperty(document, "readyState");
    document.close();
    scrollToFragment();
    if (content.download !== undefined) download(content);
}

/** The browser knows nothing of the images that are still on their way, and would fire `load` before they are there. */
function holdLoadEvent(afterwards: () => void): void {
    const hold = (event: Event) => {
        event.stopImmediatePropagation();
        void allLoaded().then(() => {
            dispatchEvent(new Event("load"));
            afterwards();
        });
    };
    addEventListener("load", hold, { capture: true, once: true });
}

function watchTitle(title: string): void {
    setInterval(() => {
        if (document.title !== title) post({ kind: "title", title: (title = document.title) });
    }, WATCH_EVERY);
}
