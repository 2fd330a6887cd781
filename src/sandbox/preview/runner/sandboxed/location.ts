/**
 * `location` and `history` as the guest's page expects them. The real `location` is `about:srcdoc` and cannot be
 * replaced, so scripts are rewritten to reach this one: see rewrite-script.ts.
 */
import type { Navigation } from "../protocol";
import { address, baseUrl, given, onPageMessage, override, post, resolve } from "./context";
import { flushStorage } from "./storage";

let { state, length } = given.history;

/** Makes `a.href`, `form.action` and `document.baseURI` resolve as in the guest. */
let baseElement: HTMLBaseElement | null = null;

export function adoptBase(): void {
    baseElement = document.querySelector("base");
}

const withoutFragment = (url: URL): string => url.href.split("#", 1)[0]!;

function setAddress(url: URL, newState: unknown): void {
    address.url = url;
    state = newState;
    if (baseElement) baseElement.href = baseUrl();
}

export function scrollToFragment(): void {
    const name = address.url.hash.slice(1);
    const decoded = new URLSearchParams(`=${name.replace(/[+&]/g, encodeURIComponent)}`).get("") ?? "";
    const target = document.getElementById(decoded) ?? document.getElementsByName(decoded)[0];
    if (target) target.scrollIntoView();
    else if (address.url.href.endsWith("#") || name === "top") scrollTo(0, 0);
}

function moveWithin(url: URL, newState: unknown): void {
    const old = address.url;
    setAddress(url, newState);
    dispatchEvent(new PopStateEvent("popstate", { state }));
    scrollToFragment();
    if (old.hash !== url.hash)
        setTimeout(() => dispatchEvent(new HashChangeEvent("hashchange", { oldURL: old.href, newURL: url.href })));
}

/** Goes to `url` as a link or a script does. */
export function navigate(url: URL, options: Partial<Pick<Navigation, "how" | "form" | "download">> = {}): void {
    const { form, download } = options;
    const how = options.how ?? (url.href === address.url.href && !form ? "replace" : "push");
    const isFragment = url.href.includes("#") && withoutFragment(url) === withoutFragment(address.url);
    if (isFragment && !form && download === undefined && how !== "refresh") {
        post({ kind: "history", url: url.href, state: null, replace: how !== "push" });
        return moveWithin(url, null);
    }
    // Later in this task, so that what the script still stores or sets arrives first.
    queueMicrotask(() => {
        flushStorage();
        post({ kind: "navigate", url: url.href, how, form, download });
    });
}

function go(by: number): void {
    queueMicrotask(() => {
        flushStorage();
        post({ kind: "go", by });
    });
}

function parse(reference: unknown): URL {
    const url = resolve(String(reference));
    if (!url) throw new DOMException(`'${String(reference)}' is not a valid URL.`, "SyntaxError");
    return url;
}

export const guestLocation = {
    assign: (reference: unknown): void => navigate(parse(reference)),
    replace: (reference: unknown): void => navigate(parse(reference), { how: "replace" }),
    reload: (): void => go(0),
    toString: (): string => address.url.href,
};

export function installLocation(): void {
    for (const part of [
        "href",
        "origin",
        "protocol",
        "host",
        "hostname",
        "port",
        "pathname",
        "search",
        "hash",
    ] as const)
        Object.defineProperty(guestLocation, part, {
            enumerable: true,
            get: () => address.url[part],
            set(value: unknown) {
                if (part === "href") return guestLocation.assign(value);
                if (part === "origin") return;
                const url = new URL(address.url);
                url[part] = part === "hash" ? String(value) || "#" : String(value);
                navigate(url);
            },
        });
    const change =
        (replace: boolean) =>
        (data: unknown, _title: unknown, reference?: string | URL | null): void => {
            const url = reference === undefined || reference === null ? address.url : parse(reference);
            if (url.origin !== address.url.origin)
                throw new DOMException(`A history entry for '${url}' cannot be created here.`, "SecurityError");
            setAddress(url, structuredClone(data));
            post({ kind: "history", url: url.href, state, replace });
        };
    Object.assign(history, {
        pushState: change(false),
        replaceState: change(true),
        go: (by: unknown) => go(Math.trunc(Number(by)) || 0),
        back: () => go(-1),
        forward: () => go(1),
    });
    override(history, "state", () => state);
    override(history, "length", () => length);
    for (const name of ["URL", "documentURI"]) override(document, name, () => address.url.href);
    override(document, "referrer", () => given.referrer);
    onPageMessage(message => {
        if (message.kind === "traverse") moveWithin(new URL(message.url), message.state);
        else if (message.kind === "history-length") ({ length } = message);
    });
}

/** Follows a Refresh header, or a meta element's content: "3" or "0; url=/next". */
export function scheduleRefresh(value: string): void {
    const [, seconds, reference = ""] =
        /^\s*(\d+)[\d.]*\s*(?:[;,\s]\s*(?:url\s*=\s*)?["']?(.*?)["']?\s*)?$/is.exec(value) ?? [];
    if (seconds === undefined || Number(seconds) * 1000 >= 2 ** 31) return; // a longer timer would fire at once
    setTimeout(
        () => {
            const url = reference === "" ? address.url : resolve(reference);
            if (url) navigate(url, { how: "refresh" });
        },
        Number(seconds) * 1000,
    );
}
