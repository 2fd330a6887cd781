/** Replaces the DOM's properties and methods through which a script makes an element load something. */
import { resolve, wrap } from "./context";
import { loadHeld, pendingLoad } from "./elements";
import { held, hold, loadingAttributes, raw, release } from "./held-attributes";
import { embedInCss } from "./resources";
import { prepareScript } from "./scripts";

const properties = [
    [HTMLImageElement, "src", "srcset"],
    [HTMLSourceElement, "src", "srcset"],
    [HTMLMediaElement, "src"],
    [HTMLVideoElement, "poster"],
    [HTMLTrackElement, "src"],
    [HTMLInputElement, "src"],
    [HTMLScriptElement, "src"],
    [HTMLIFrameElement, "src"],
    [HTMLLinkElement, "href"],
] as const;

const insertions = [
    [Node.prototype, "appendChild", "insertBefore", "replaceChild"],
    [
        Element.prototype,
        "append",
        "prepend",
        "before",
        "after",
        "replaceWith",
        "replaceChildren",
        "insertAdjacentElement",
    ],
] as const;

/** True if the value is ours to load. */
function assign(element: Element, name: string, value: unknown): boolean {
    if (!loadingAttributes(element).includes(name)) return false;
    if (!hold(element, name, String(value))) {
        release(element, name);
        return false;
    }
    loadHeld(element, name, true);
    return true;
}

export function installElementHooks(): void {
    for (const [{ prototype }, ...names] of properties)
        for (const name of names) {
            const original = Object.getOwnPropertyDescriptor(prototype, name)!;
            Object.defineProperty(prototype, name, {
                ...original,
                get(this: Element): unknown {
                    const value = held(this, name);
                    if (value === null) return original.get!.call(this);
                    return name === "srcset" ? value : resolve(value)?.href;
                },
                set(this: Element, value: unknown) {
                    if (!assign(this, name, value)) original.set!.call(this, value);
                },
            });
        }
    const lower = (name: unknown) => String(name).toLowerCase();
    const { prototype } = Element;
    wrap(
        prototype,
        "setAttribute",
        (element, [name, value], set) => void (assign(element, lower(name), value) || set()),
    );
    wrap(
        prototype,
        "setAttributeNS",
        (element, [, name, value], set) => void (assign(element, String(name), value) || set()),
    );
    wrap(prototype, "getAttribute", (element, [name], get) =>
        loadingAttributes(element).includes(lower(name)) ? (held(element, lower(name)) ?? get()) : get(),
    );
    wrap(prototype, "removeAttribute", (element, [name], remove) => {
        if (loadingAttributes(element).includes(lower(name))) release(element, lower(name));
        return remove();
    });
    for (const [owner, ...names] of insertions)
        for (const name of names)
            wrap(owner as Element, name, (_, nodes, insert) => {
                nodes.forEach(prepareScriptsIn);
                return insert();
            });
    installMediaHooks();
    wrap(CSSStyleSheet.prototype, "insertRule", (sheet, [text], insert) => {
        const index = insert() as number;
        if (/url\(/i.test(String(text))) embedInRule(sheet.cssRules[index]);
        return index;
    });
}

function prepareScriptsIn(node: unknown): void {
    if (node instanceof HTMLScriptElement) prepareScript(node);
    else if (node instanceof DocumentFragment) node.querySelectorAll("script").forEach(prepareScript);
}

/** What would fail or mislead while the element still waits for its blob. */
function installMediaHooks(): void {
    const later = (element: Element, _: unknown, call: () => unknown) => pendingLoad(element)?.then(call) ?? call();
    wrap(HTMLImageElement.prototype, "decode", later);
    wrap(HTMLMediaElement.prototype, "play", later);
    const complete = Object.getOwnPropertyDescriptor(HTMLImageElement.prototype, "complete")!;
    Object.defineProperty(HTMLImageElement.prototype, "complete", {
        ...complete,
        get(this: Element): unknown {
            return (held(this, "src") === null || raw.get(this, "src") !== null) && complete.get!.call(this);
        },
    });
    window.Audio = new Proxy(Audio, {
        construct: (target, [src]) => Object.assign(new target(), src === undefined ? {} : { src }),
    });
}

function embedInRule(rule: CSSRule | undefined): void {
    if (rule && "cssRules" in rule) for (const inner of rule.cssRules as CSSRuleList) embedInRule(inner);
    if (!(rule instanceof CSSStyleRule || rule instanceof CSSFontFaceRule)) return;
    const { style } = rule;
    const css = style.cssText;
    void embedInCss(css).then(embedded => {
        if (embedded !== css && style.cssText === css) style.cssText = embedded;
    });
}
