/**
 * The page's service worker, registered when the student downloads a lesson or installs the app. Workbox precaches this
 * build's scripts; everything else comes from the downloads. A new worker takes over at once and reloads nothing: it
 * serves the scripts of earlier builds too, until the page says that no tab and no download needs them.
 */
import { PrecacheController } from "workbox-precaching";
import { registerRoute } from "workbox-routing";
import { secureContext } from "../../../shared/browser/secure-context";
import { languageMark, shellCache, studioMark } from "../cache-names";
import { FileStore } from "../file-store";
import { DOWNLOAD_HEADER, isAsset, isDownloadable, isStudioAsset, languageOfAsset, PAGE_FILE, pathOf } from "../paths";
import { Records } from "../records";
import type { ShellReply, ShellRequest } from "./messages";
import { Responder } from "./responder";

declare const self: ServiceWorkerGlobalScope;
/** From the build: src/hosting/server/offline-build.ts. */
declare const SHELL: { url: string; integrity: string; revision: null }[];

const site = new URL("./", self.location.href);
const storage = secureContext.cacheStorage!; // a service worker runs nowhere else
const cacheName = shellCache(site.pathname);
const precache = new PrecacheController({ cacheName });
precache.strategy.matchOptions = { ignoreVary: true };
precache.addToCacheList(SHELL.filter(({ url }) => markOf(url) === undefined));
const responder = new Responder(new FileStore(storage, site), new Records(storage, site), request => fetch(request));

const cachedScript = (url: string): Promise<Response | undefined> =>
    storage.match(url, { cacheName, ignoreVary: true });

/** Requests that no route matches do not pass through this worker. */
const matching =
    (test: (path: string) => boolean) =>
    ({ url, request }: { url: URL; request: Request }): boolean => {
        const path = pathOf(site, url);
        return path !== undefined && !request.headers.has(DOWNLOAD_HEADER) && test(path);
    };

// Not Workbox's own route: it stores a missing script again, also after the student has removed all downloads.
registerRoute(matching(isAsset), async ({ request }) => (await cachedScript(request.url)) ?? fetch(request));
registerRoute(matching(isDownloadable), ({ request, url }) => responder.respond(request, pathOf(site, url)!));

self.addEventListener("install", event => {
    void self.skipWaiting();
    event.waitUntil(addMarked().then(() => precache.install(event)));
});
self.addEventListener("activate", event => event.waitUntil(self.clients.claim()));
self.addEventListener("message", event => {
    const [port] = event.ports;
    const { kind, entry } = (event.data ?? {}) as Partial<ShellRequest>;
    if (!port || typeof entry !== "string") return;
    const answer = async (): Promise<ShellReply> => {
        if (precache.getCacheKeyForURL(entry) === undefined) return "refused";
        await addMarked();
        return kind === "tidy" ? tidy(event) : complete(event);
    };
    const failed = (thrown: unknown): ShellReply => {
        console.warn("The page's scripts could not be stored.", thrown);
        return "failed";
    };
    event.waitUntil(
        answer()
            .catch(failed)
            .then(reply => port.postMessage(reply)),
    );
});

/** The cache that says that this browser needs a script. undefined: every browser does. */
function markOf(url: string): string | undefined {
    const language = languageOfAsset(url);
    if (language !== undefined) return languageMark(site.pathname, language);
    return isStudioAsset(url) ? studioMark(site.pathname) : undefined;
}

async function addMarked(): Promise<void> {
    const marks = new Set<string | undefined>(await storage.keys());
    precache.addToCacheList(SHELL.filter(({ url }) => marks.has(markOf(url))));
}

/** A browser may revive an unregistered worker without installing it again, and its cache is gone by then. */
async function complete(event: ExtendableEvent): Promise<ShellReply> {
    const cached = new Set((await (await storage.open(cacheName)).keys()).map(({ url }) => url));
    for (const url of precache.getCachedURLs().filter(one => !cached.has(one))) {
        const params = { cacheKey: url, integrity: precache.getIntegrityForCacheKey(url) };
        await Promise.all(precache.strategy.handleAll({ event, request: new Request(url), params }));
        if (!(await cachedScript(url))) return "failed";
    }
    await self.clients.claim(); // a page that was loaded with Shift has no worker
    return "done";
}

async function tidy(event: ExtendableEvent): Promise<ShellReply> {
    const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
    const tabs = windows.filter(({ url }) => pathOf(site, new URL(url)) === PAGE_FILE);
    if (tabs.length > 1 || self.registration.installing || self.registration.waiting) return "refused";
    await precache.activate(event);
    return "done";
}
