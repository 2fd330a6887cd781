/**
 * What all parts of the runner know about their document. The code in this folder runs in the sandboxed frame, beside
 * the guest's scripts: see ../preview.ts.
 */
import { loopbackOf } from "../../route";
import type { PageMessage, RunnerMessage, Start } from "../protocol";

/** The parameters of the function whose body this script is: see ../boot.ts. */
declare const start: Start;
declare const link: MessagePort;

export const given: Start = start;
export const pageLink: MessagePort = link;

export function post(message: RunnerMessage, transfer: Transferable[] = []): void {
    link.postMessage(message, transfer);
}

export function onPageMessage(listener: (message: PageMessage) => void): void {
    link.addEventListener("message", ({ data }: MessageEvent<PageMessage>) => listener(data));
}

/** The document's address as the guest knows it; and `base`, if the page has a <base> of its own. */
export const address: { url: URL; base?: string } = { url: new URL(start.url) };

export const baseUrl = (): string => address.base ?? address.url.href;

/** undefined if `reference` is malformed. */
export const resolve = (reference: string, base: string = baseUrl()): URL | undefined =>
    URL.canParse(reference, base) ? new URL(reference, base) : undefined;

/** The full address if `reference` names a resource of the guest. A lone fragment names a part of this document. */
export function guestResource(reference: string, base?: string): URL | undefined {
    const url = /^\s*(#|$)/.test(reference) ? undefined : resolve(reference, base);
    return url && loopbackOf(url) ? url : undefined;
}

/** Replaces a method; the replacement gets the original. */
export function wrap<Owner extends object, Name extends keyof Owner>(
    owner: Owner,
    name: Name,
    replacement: (self: Owner, values: unknown[], original: () => unknown) => unknown,
): void {
    const original = owner[name] as (...values: unknown[]) => unknown;
    Reflect.set(owner, name, function (this: Owner, ...values: unknown[]) {
        return replacement(this, values, () => Reflect.apply(original, this, values));
    });
}

/** Makes `owner[name]` a getter. */
export function override(owner: object, name: string, get: () => unknown): void {
    Object.defineProperty(owner, name, { configurable: true, enumerable: true, get });
}

/** Text by the charset in `type`, a Content-Type; UTF-8 if it names none or an unknown one. */
export function decode(bytes: AllowSharedBufferSource, type: string): string {
    try {
        return new TextDecoder(/charset\s*=\s*["']?([\w-]+)/i.exec(type)?.[1]).decode(bytes);
    } catch {
        return new TextDecoder().decode(bytes);
    }
}
