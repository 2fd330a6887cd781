/** The guest's script elements and event handler attributes, and the hook that rewritten scripts call. */
import { baseUrl, guestResource } from "./context";
import { held, holdParsed, raw } from "./held-attributes";
import { guestLocation } from "./location";
import { importModule, moduleStarts, runModule } from "./modules";
import { loadScript } from "./resources";
import { HOOK, rewriteScript } from "./rewrite-script";

/** The type that an inline module gets, so that the browser leaves it to us. */
const INLINE_MODULE = "drydock-module";

/** Marks a script that has been taken care of. An attribute, because the document is written out as markup. */
const CLAIMED = "data-drydock-claimed";

/** Marks a script of the document that runs after the parser has reached the end. */
const DEFERRED = "data-drydock-deferred";

export function installHook(): void {
    // The proxy's target is empty: a proxy must report the target's own `location` truthfully.
    const standIn = (real: object) =>
        new Proxy(
            {},
            {
                get: (_, key): unknown => (key === "location" ? guestLocation : Reflect.get(real, key)),
                set: (_, key, value) =>
                    key === "location" ? (guestLocation.assign(value), true) : Reflect.set(real, key, value),
            },
        );
    const [windowStandIn, documentStandIn] = [standIn(window), standIn(document)];
    const hook = (value: unknown): unknown =>
        value === location
            ? guestLocation
            : value === window
              ? windowStandIn
              : value === document
                ? documentStandIn
                : value;
    const variable = (current: unknown, assign: (value: unknown) => void) => ({
        get value() {
            return hook(current);
        },
        set value(value: unknown) {
            if (current === location) guestLocation.assign(value);
            else assign(value);
        },
    });
    const importFrom = (parent: string) => (specifier: unknown, options?: object) =>
        importModule(String(specifier), options, parent);
    Object.defineProperty(window, HOOK, { value: Object.assign(hook, { variable, importFrom, moduleStarts }) });
}

function kindOf(script: HTMLScriptElement): "classic" | "module" | undefined {
    const type = script.type.trim().toLowerCase();
    if (type === "module" || type === INLINE_MODULE) return "module";
    return /^((text|application)\/(x-)?(java|ecma)script)?$/.test(type) && !script.noModule ? "classic" : undefined;
}

const isClaimed = (script: Element): boolean => raw.get(script, CLAIMED) !== null;

/** Must happen before the script is connected, since the browser runs it at that moment. */
export function prepareScript(script: HTMLScriptElement): void {
    holdParsed(script);
    if (isClaimed(script) || held(script, "src") !== null || raw.get(script, "src") !== null) return;
    const kind = kindOf(script);
    if (kind === "module") script.type = INLINE_MODULE;
    else if (kind === "classic" && !script.text.includes(HOOK))
        script.text = rewriteScript(script.text, "classic", baseUrl());
}

export function rewriteHandlers(element: Element): void {
    for (const name of element.getAttributeNames()) {
        const code = name.startsWith("on") && name in element ? raw.get(element, name) : null;
        if (code === null || code.includes(HOOK)) continue;
        const rewritten = rewriteScript(code, "handler", baseUrl());
        if (rewritten !== code) raw.set(element, name, rewritten);
    }
}

/**
 * Begins to load a prepared script; undefined if the browser runs it by itself, or nobody does. The function runs it,
 * and resolves when the next script may run.
 */
function claimScript(script: HTMLScriptElement): (() => Promise<void>) | undefined {
    const [kind, src] = [kindOf(script), held(script, "src")];
    const url = src === null ? undefined : guestResource(src);
    if (!kind || isClaimed(script) || (!url && script.type !== INLINE_MODULE)) return undefined;
    raw.set(script, CLAIMED, "");
    if (kind === "classic" && url) {
        const blob = loadScript(url);
        return async () => {
            // A connected script runs when it gets its first src. An `async = false` order is kept by the caller.
            raw.set(script, "src", await blob);
            if (script.isConnected)
                await new Promise(resolve => ["load", "error"].forEach(type => script.addEventListener(type, resolve)));
        };
    }
    return () => {
        const { started, finished } = runModule(url ? { src: url.href } : { text: script.text });
        const fire = (type: string) => () => url && script.dispatchEvent(new Event(type));
        finished.then(fire("load"), fire("error"));
        return started;
    };
}

/** For a script in the document's markup. One that blocks the parser needs its blob before the document is written. */
export async function prepareParsedScript(script: HTMLScriptElement): Promise<void> {
    prepareScript(script);
    const [kind, url] = [kindOf(script), guestResource(held(script, "src") ?? "")];
    if (script.hasAttribute("async")) return;
    if (kind === "module" || (url && script.defer)) return raw.set(script, DEFERRED, "");
    if (!kind || !url) return;
    raw.set(script, CLAIMED, "");
    raw.set(script, "src", await loadScript(url));
}

export async function runDeferredScripts(): Promise<void> {
    const scripts = document.querySelectorAll<HTMLScriptElement>(`script[${DEFERRED}]`);
    for (const run of [...scripts].map(claimScript)) await run?.();
}

let inOrder: Promise<void> = Promise.resolve();

/** For a script that has been inserted. */
export function startScript(script: HTMLScriptElement): Promise<void> | undefined {
    const run = raw.get(script, DEFERRED) === null ? claimScript(script) : undefined;
    if (!run) return undefined;
    return script.async ? run() : (inOrder = inOrder.then(run));
}
