/**
 * Where this copy of Drydock is on its origin. Browsers keep one storage for a whole origin, so two sites such as
 * /algorithms/ and /networks/ stay apart only by the names that they use.
 */

/** The path of the site that a built script belongs to, with a slash at both ends. "/" for any other script. */
export const sitePathOf = (scriptUrl: string | undefined): string =>
    /^https?:\/\/[^/]+(\/(?:[^?#]*\/)?)assets\/[^/]+$/.exec(scriptUrl ?? "")?.[1] ?? "/";

/** From the script's address, which workers know too. */
export const sitePath = (): string => sitePathOf(import.meta.url);

/** `relative`: a path within the site, such as "vm/image.json". */
export const siteUrl = (relative: string): URL => new URL(sitePath() + relative, location.origin);

/**
 * This site's name for a database, cache, folder, lock, channel or key. At "/" it is `name` itself, which is where the first
 * two releases stored their data.
 */
export const storageName = (name: string, path: string = sitePath()): string =>
    path === "/" ? name : `${encodeURIComponent(path)} ${name}`;

/** The inverse of `storageName`; undefined if `stored` is another site's. */
export function ownName(stored: string, path: string = sitePath()): string | undefined {
    if (path === "/") return stored.startsWith(encodeURIComponent("/")) ? undefined : stored;
    const prefix = storageName("", path);
    return stored.startsWith(prefix) ? stored.slice(prefix.length) : undefined;
}

interface WebStorage {
    readonly length: number;
    key(index: number): string | null;
    getItem(key: string): string | null;
    setItem(key: string, text: string): void;
    removeItem(key: string): void;
}

export interface SiteStorage extends Pick<WebStorage, "getItem" | "setItem" | "removeItem"> {
    keys(): string[];
}

/** This site's part of localStorage. Throws where the site's data is blocked. */
export function siteStorage(
    storage: WebStorage = (globalThis as unknown as { localStorage: WebStorage }).localStorage,
    path: string = sitePath(),
): SiteStorage {
    return {
        getItem: key => storage.getItem(storageName(key, path)),
        setItem: (key, text) => storage.setItem(storageName(key, path), text),
        removeItem: key => storage.removeItem(storageName(key, path)),
        keys: () =>
            Array.from({ length: storage.length }, (_, index) => ownName(storage.key(index) ?? "", path)).filter(
                key => key !== undefined,
            ),
    };
}
