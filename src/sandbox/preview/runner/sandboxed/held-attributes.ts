/**
 * An attribute that names a resource of the guest is held back in `data-drydock-<name>` until the resource is there as
 * a blob, which then goes into the attribute itself. Scripts that read the attribute still get what they wrote.
 */
import { guestResource } from "./context";
import { srcsetReferences } from "./rewrite-urls";

/** As they were before the runner or the guest's scripts replaced them. */
const { getAttribute, setAttribute, setAttributeNS, removeAttribute } = Element.prototype;

export const raw = {
    get: (element: Element, name: string): string | null => getAttribute.call(element, name),
    set: (element: Element, name: string, value: string): void =>
        name === "xlink:href"
            ? setAttributeNS.call(element, "http://www.w3.org/1999/xlink", name, value)
            : setAttribute.call(element, name, value),
    remove: (element: Element, name: string): void => removeAttribute.call(element, name),
};

const loading = new Map<string, readonly string[]>([
    ["img", ["src", "srcset"]],
    ["source", ["src", "srcset"]],
    ["video", ["src", "poster"]],
    ["audio", ["src"]],
    ["track", ["src"]],
    ["input", ["src"]],
    ["script", ["src"]],
    ["iframe", ["src"]],
    ["link", ["href"]],
    ["image", ["href", "xlink:href"]],
    ["use", ["href", "xlink:href"]],
]);

/** The element's attributes that make it load something. */
export const loadingAttributes = (element: Element): readonly string[] => loading.get(element.localName) ?? [];

const holder = (name: string): string => `data-drydock-${name.replace(":", "-")}`;

export const held = (element: Element, name: string): string | null => raw.get(element, holder(name));

export const release = (element: Element, name: string): void => raw.remove(element, holder(name));

/** Holds `value` back if it names a resource of the guest, and says whether it did. */
export function hold(element: Element, name: string, value: string): boolean {
    const references = name === "srcset" ? srcsetReferences(value) : [value];
    if (!references.some(reference => guestResource(reference))) return false;
    raw.set(element, holder(name), value);
    // Scripts and style sheets are rewritten, so their hashes no longer match.
    raw.remove(element, "integrity");
    return true;
}

/** For an element that a parser has made, with its attributes in place. */
export function holdParsed(element: Element): void {
    for (const name of loadingAttributes(element)) {
        const value = raw.get(element, name);
        if (value !== null && hold(element, name, value)) raw.remove(element, name);
    }
}
