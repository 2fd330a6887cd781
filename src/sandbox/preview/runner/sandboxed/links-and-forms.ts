/** Links and forms. The policy refuses the browser's own navigation, so the page is asked to navigate instead. */
import { LARGEST_BODY } from "../limits";
import type { Navigation } from "../protocol";
import { address, baseUrl, given, resolve, wrap } from "./context";
import { navigateFrame } from "./frames";
import { raw } from "./held-attributes";
import { navigate } from "./location";
import { rewriteScript } from "./rewrite-script";

/** Default actions that wait for the end of their event. */
const waiting = new WeakMap<Event, () => void>();

/** Runs `act` when the page's own listeners have had their turn and none has called `preventDefault`. */
function asDefaultAction<E extends Event>(event: E, act: (event: E) => void): void {
    if (waiting.has(event)) return;
    const listeners = new AbortController();
    const finish = () => {
        if (listeners.signal.aborted) return;
        listeners.abort();
        if (!event.defaultPrevented) act(event);
    };
    waiting.set(event, finish);
    const path = event.bubbles ? event.composedPath() : event.composedPath().slice(0, 1);
    // Added now, these come after the page's listeners on each node.
    for (const node of path)
        node.addEventListener(
            event.type,
            seen => void (seen === event && (event.cancelBubble || node === path.at(-1)) && finish()),
            { signal: listeners.signal },
        );
    // A listener that stops the event early keeps ours from running. The browser's attempt then fails visibly.
    setTimeout(() => listeners.abort());
}

/** Sends a navigation to the frame that `target` names. As with the service worker, new windows and the top are out of reach. */
function send(url: URL, target: string, options: Pick<Navigation, "form" | "download">): void {
    const name = target || document.querySelector("base[target]")?.getAttribute("target") || "_self";
    if (name === "_self" || options.download !== undefined) return navigate(url, options);
    const frame = [...document.querySelectorAll("iframe")].find(one => one.name === name);
    if (frame) navigateFrame(frame, { url: url.href, how: "push", ...options });
    else console.warn(`The preview does not open ${url} in "${name}".`);
}

const isLink = (node: unknown): node is Element =>
    node instanceof Element && /^(a|area)$/.test(node.localName) && raw.get(node, "href") !== null;

function followLink(event: Event, link: Element): void {
    const url = resolve(raw.get(link, "href") ?? "");
    const download = raw.get(link, "download") ?? undefined;
    if (!url || (download !== undefined && /^(blob|data):$/.test(url.protocol))) return;
    event.preventDefault();
    if (url.protocol !== "javascript:") return send(url, raw.get(link, "target") ?? "", { download });
    const code = url.href.slice(url.protocol.length).replace(/(%[0-9a-f]{2})+/gi, decodeURIComponent);
    (0, eval)(rewriteScript(code, "classic", baseUrl()));
}

function onClick(event: Event): void {
    const link = event.composedPath().find(isLink);
    if (link) asDefaultAction(event, () => followLink(event, link));
}

/** By attribute, since a field named "action" or "method" hides the form's property. */
const setting = (form: HTMLFormElement, submitter: HTMLElement | null, name: string): string =>
    (submitter && raw.get(submitter, `form${name}`)) ?? raw.get(form, name) ?? "";

const isDialog = (form: HTMLFormElement, submitter: HTMLElement | null): boolean =>
    setting(form, submitter, "method").toLowerCase() === "dialog";

async function submit(form: HTMLFormElement, submitter: HTMLElement | null): Promise<void> {
    const [action, method, enctype, target] = ["action", "method", "enctype", "target"].map(name =>
        setting(form, submitter, name),
    ) as [string, string, string, string];
    const url = resolve(action || address.url.href);
    if (!url || url.protocol === "javascript:") return;
    const fields = new FormData(form, submitter);
    const pairs = [...fields].map(([name, value]) =>
        [name, typeof value === "string" ? value : value.name].map(text => text.replace(/\r?\n|\r/g, "\r\n")),
    );
    const query = new URLSearchParams(pairs).toString();
    if (method.toLowerCase() !== "post") {
        url.search = query;
        return send(url, target, {});
    }
    const typed = (body: string, type: string) => new Response(body, { headers: { "Content-Type": type } });
    const encoded =
        enctype.toLowerCase() === "multipart/form-data"
            ? new Response(fields)
            : enctype.toLowerCase() === "text/plain"
              ? typed(pairs.map(pair => `${pair.join("=")}\r\n`).join(""), "text/plain")
              : typed(query, "application/x-www-form-urlencoded");
    const body = await encoded.arrayBuffer();
    if (body.byteLength > LARGEST_BODY) return alert(given.words.formTooLarge);
    send(url, target, { form: { type: encoded.headers.get("Content-Type") ?? "", body } });
}

function onSubmit(event: Event): void {
    const form = event.target;
    if (!(form instanceof HTMLFormElement) || !event.isTrusted) return;
    const { submitter } = event as SubmitEvent;
    asDefaultAction(event, () => {
        if (isDialog(form, submitter)) return;
        event.preventDefault();
        void submit(form, submitter);
    });
}

/** Submit events do not leave a shadow root, and a closed one hides its links. */
export function watchLinksAndForms(root: Window | ShadowRoot): void {
    root.addEventListener("click", onClick, true);
    root.addEventListener("submit", onSubmit, true);
}

export function installLinkAndFormHooks(): void {
    wrap(HTMLFormElement.prototype, "submit", (form, _, original) =>
        isDialog(form, null) ? original() : void submit(form, null),
    );
    // The click on a link outside of the document does not pass the window.
    wrap(HTMLElement.prototype, "click", (element, _, click) => {
        if (!element.isConnected && isLink(element))
            element.addEventListener("click", onClick, { capture: true, once: true });
        return click();
    });
    // The listener may still call `preventDefault`. For a user's event, microtasks run as soon as it returns.
    wrap(Event.prototype, "stopImmediatePropagation", (event, _, stop) => {
        const finish = waiting.get(event);
        if (finish && event.isTrusted) queueMicrotask(finish);
        return stop();
    });
}
