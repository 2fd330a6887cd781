/** The guest's ES modules. es-module-shims fetches each graph through us and links it as blobs. */
import { deferred } from "../../../../shared/async/deferred";
import { baseUrl, resolve } from "./context";
import { guestFetch } from "./fetch";
import { HOOK, rewriteScript } from "./rewrite-script";

type Specifiers = Record<string, string>;
interface ImportMap {
    imports?: Specifiers;
    scopes?: Record<string, Specifiers>;
}
interface Source {
    url?: string;
    type: string;
    source: unknown;
}
type ImportShim = ((specifier: string, options: object | undefined, parent: string) => Promise<unknown>) & {
    addImportMap(map: ImportMap): void;
};

/** Modules that exist only here, by made-up addresses. */
const ownModules = new Map<string, Source>();
const addedMaps = new WeakSet<Element>();
let shim: Promise<ImportShim> | undefined;

/** Most pages have no modules, so the library is evaluated on first use. */
async function loadShim(): Promise<ImportShim> {
    const source = async (
        url: string,
        options: object,
        parent: string,
        load: (...given: unknown[]) => Promise<Source>,
    ) => {
        const found = ownModules.get(url) ?? (await load(url, options, parent));
        if (found.type !== "js") return found;
        return { ...found, source: rewriteScript(found.source as string, "module", url) };
    };
    Object.assign(window, {
        esmsInitOptions: { shimMode: true, noLoadEventRetriggers: true, fetch: guestFetch, source },
    });
    // @ts-expect-error -- its types declare globals only, so TypeScript does not take it for a module
    await import("es-module-shims");
    return Reflect.get(window, "importShim") as ImportShim;
}

export async function importModule(specifier: string, options: object | undefined, parent: string): Promise<unknown> {
    const importShim = await (shim ??= loadShim());
    for (const script of document.querySelectorAll("script[type=importmap]")) {
        if (addedMaps.has(script)) continue;
        addedMaps.add(script);
        importShim.addImportMap(JSON.parse(script.textContent) as ImportMap);
    }
    return importShim(specifier, options, parent);
}

/** By the number in a marker module: see `runModule`. */
export const moduleStarts: (() => void)[] = [];

/**
 * Runs a module script. `started` resolves once its graph is loaded and has run up to its first `await`, which is when a
 * browser goes on to the next script; `finished` may never settle.
 */
export function runModule(script: { src: string } | { text: string }): {
    started: Promise<void>;
    finished: Promise<unknown>;
} {
    const started = deferred<void>();
    const id = moduleStarts.push(() => setTimeout(started.resolve)) - 1;
    const define = (name: string, source: string, url?: string): string => {
        const address = `drydock:/${name}-${id}`;
        ownModules.set(address, { type: "js", source, url });
        return address;
    };
    // Imports are evaluated in order, so the marker runs just before the script's own graph.
    const imports = [
        define("marker", `${HOOK}.moduleStarts[${id}]()`),
        "src" in script ? resolve(script.src)?.href : define("inline", script.text, baseUrl()),
    ];
    const entry = define("entry", imports.map(address => `import ${JSON.stringify(address)};`).join(""));
    const finished = importModule(entry, undefined, baseUrl());
    finished.catch((thrown: unknown) => {
        reportError(thrown);
        started.resolve();
    });
    return { started: started.promise, finished };
}
