/** Loads what elements refer to: those in the document, those inserted later, and attributes that scripts set. */
import { guestResource } from "./context";
import { forgetRemovedFrames, navigateFrame } from "./frames";
import { held, holdParsed, loadingAttributes, raw } from "./held-attributes";
import { embedInCss, loadFile, loadStyleSheet } from "./resources";
import { rewriteSrcset } from "./rewrite-urls";
import { rewriteHandlers, startScript } from "./scripts";

const loads = new Set<Promise<unknown>>();
const latestLoad = new WeakMap<Element, Promise<unknown>>();

/** The held values that an element is loading or has loaded, by attribute. */
const begun = new WeakMap<Element, Map<string, string>>();

/** Resolves when everything that has begun to load by now is there. */
export const allLoaded = (): Promise<unknown> => Promise.allSettled(loads);

/** Present while the element waits for a blob. */
export const pendingLoad = (element: Element): Promise<unknown> | undefined => latestLoad.get(element);

function track(element: Element, load: Promise<unknown> | undefined): void {
    if (!load) return;
    loads.add(load);
    latestLoad.set(element, load);
    void load.finally(() => {
        loads.delete(load);
        if (latestLoad.get(element) === load) latestLoad.delete(element);
    });
}

export const isStyleSheet = (element: Element): boolean =>
    element instanceof HTMLLinkElement && /(^|\s)stylesheet(\s|$)/i.test(element.rel);

const { decode } = HTMLImageElement.prototype;

/** Begins to load a held attribute, unless that value has been loaded. `again`: a script has just assigned it. */
export function loadHeld(element: Element, name: string, again = false): void {
    const value = held(element, name);
    // These load only once they are in the document; the observer comes back to them.
    const waits = /^(script|link|iframe)$/.test(element.localName) && !element.isConnected;
    if (value === null || waits) return;
    if (element instanceof HTMLScriptElement) return track(element, startScript(element));
    const values = begun.get(element) ?? new Map<string, string>();
    if (!again && (values.get(name) === value || (!values.has(name) && raw.get(element, name) !== null))) return;
    begun.set(element, values.set(name, value));
    const url = guestResource(value);
    if (element instanceof HTMLIFrameElement) return url && navigateFrame(element, { url: url.href, how: "replace" });
    if (element instanceof HTMLLinkElement && !isStyleSheet(element)) {
        // Icons and hints are not needed, but some pages wait for a preload before they use it.
        if (/preload/i.test(element.rel)) setTimeout(() => element.dispatchEvent(new Event("load")));
        return;
    }
    track(element, fill(element, name, value));
}

/** Puts the blob for a held value into its attribute. */
export async function fill(element: Element, name: string, value: string): Promise<void> {
    const load = async (reference: string) => {
        const url = guestResource(reference);
        return url && (isStyleSheet(element) ? loadStyleSheet(url) : loadFile(url));
    };
    const blob = await (name === "srcset" ? rewriteSrcset(value, load) : load(value));
    if (blob === undefined || held(element, name) !== value) return;
    raw.set(element, name, blob);
    const { parentElement } = element;
    if (element instanceof HTMLSourceElement && parentElement instanceof HTMLMediaElement) parentElement.load();
    if (element instanceof HTMLImageElement && element.loading !== "lazy")
        await decode.call(element).catch(() => undefined); // the image's error event reports that
}

/** The CSS of a style element or attribute; undefined if it refers to nothing. */
export function embedStyles(element: Element): Promise<void> | undefined {
    const isSheet = element.localName === "style";
    const read = () => (isSheet ? element.textContent : raw.get(element, "style"));
    const css = read();
    if (!css || !/url\(\s*(?!["']?(blob:|data:|#))|@import\s*["']/i.test(css)) return undefined;
    return embedInCss(css).then(embedded => {
        if (embedded === css || read() !== css) return;
        if (isSheet) element.textContent = embedded;
        else raw.set(element, "style", embedded);
    });
}

function adopt(element: Element): void {
    // A script that a parser has connected never runs; others were prepared on their way in.
    if (element.localName !== "script") holdParsed(element);
    if (element instanceof HTMLScriptElement) track(element, startScript(element));
    else for (const name of loadingAttributes(element)) loadHeld(element, name);
    rewriteHandlers(element);
    void embedStyles(element);
}

const observer = new MutationObserver(records => {
    const added = new Set<Element>();
    for (const { type, target, addedNodes, removedNodes } of records) {
        const styled = type === "characterData" ? target.parentElement : target;
        if (styled instanceof Element && (type === "attributes" || styled.localName === "style"))
            void embedStyles(styled);
        for (const node of addedNodes) {
            if (!(node instanceof Element) || added.has(node)) continue;
            added.add(node);
            for (const inner of node.querySelectorAll("*")) added.add(inner);
        }
        if (removedNodes.length > 0) forgetRemovedFrames();
    }
    added.forEach(adopt);
});

export function watchElements(root: Document | ShadowRoot): void {
    observer.observe(root, { childList: true, subtree: true, characterData: true, attributeFilter: ["style"] });
    // Markup from innerHTML reaches the browser before the observer, and the policy refuses it. The page must not see that.
    root.addEventListener(
        "error",
        event => {
            const { target } = event;
            if (!(target instanceof Element) || target.localName === "script") return;
            const waits = (name: string) =>
                held(target, name) === null
                    ? guestResource(raw.get(target, name) ?? "")
                    : raw.get(target, name) === null;
            if (loadingAttributes(target).some(waits)) event.stopImmediatePropagation();
        },
        true,
    );
}
