/** Which addresses offline use is about. Paths are relative to the site, as in site.json. */
import { isContentAddressed } from "../../shared/domain/content-addressed";
import { isFrozenPartOfSite } from "../../shared/domain/frozen-paths";

export const WORKER_FILE = "offline-worker.js";
export const MANIFEST_FILE = "app.webmanifest";
export const CONFIG_FILE = "config.json";
export const NOTICES_FILE = "NOTICES.txt";
export const PAGE_FILE = "index.html";
export const MANUAL_FILE = "manual.html";

/** The service worker leaves a request with this header to the network: a download must not get a stored copy. */
export const DOWNLOAD_HEADER = "X-Drydock-Download";

/** The page's files with fixed names. laptop.html is not among them, since it needs the internet. */
const FIXED = new Set([
    PAGE_FILE,
    CONFIG_FILE,
    MANIFEST_FILE,
    "browser-check.js",
    "preview-runner.html",
    "embed.html",
    "embed.js",
    NOTICES_FILE,
    MANUAL_FILE,
    "icon.svg",
    "icon-192.png",
    "icon-512.png",
]);

const isInManual = (path: string): boolean => /^manual\/[\w/-]+\.(md|png|js|css)$/.test(path);

/** What the start page needs besides the scripts: the fixed files, the manual, and each course's index, search texts and glossary. */
export const isPageFile = (path: string): boolean =>
    FIXED.has(path) ||
    isInManual(path) ||
    /^(lessons|courses\/[a-z0-9-]+)\/(index|search|glossary)(\.[\w-]+)?\.json$/.test(path);

/** Scripts, styles and fonts, named by their content. Workbox stores them. */
export const isAsset = (path: string): boolean => /^assets\/[^/]+$/.test(path) && !path.endsWith(".map");

/** Stored only for those who have opened the studio. */
export const isStudioAsset = (path: string): boolean => path.startsWith("assets/studio-");

/** The language of a script with messages, which is stored only for those who have used that language. */
export const languageOfAsset = (path: string): string | undefined => /^assets\/locale-([a-z0-9-]+)\./.exec(path)?.[1];

export const isImmutable = (path: string): boolean => path.startsWith("vm/") && isContentAddressed(path.slice(3));

/** Whether a download can have this file. Everything else below the site belongs to the server, or to another site. */
export const isDownloadable = (path: string): boolean =>
    FIXED.has(path) ||
    isInManual(path) ||
    isFrozenPartOfSite(path) ||
    /^vm\/(image\.json$|(bases|files|disk|internet|prepared)\/)/.test(path) ||
    /^(lessons|courses\/[a-z0-9-]+)\/.+\.(json|svg|png|jpg|webp|pdf)$/i.test(path);

export const urlOf = (site: URL, path: string): string =>
    // not encodeURIComponent: the page asks for "@v/" and "+deb13" as they are
    new URL(`./${path.replace(/[%?#]/g, encodeURIComponent)}`, site).href;

/** undefined: `url` is outside the site. */
export function pathOf(site: URL, url: URL): string | undefined {
    if (url.origin !== site.origin || !url.pathname.startsWith(site.pathname)) return undefined;
    try {
        return decodeURIComponent(url.pathname.slice(site.pathname.length)) || PAGE_FILE;
    } catch {
        return undefined; // not percent-encoding, so none of our files
    }
}
