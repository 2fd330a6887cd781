/** The version of the `drydock.*` values in localStorage. Small, because the entry chunk reads two of them. */

export const LOCAL_FORMAT = "1";

/** Absent means format 1: the first two releases did not write it. */
export const FORMAT_KEY = "drydock.format";

/**
 * The key under which this version stores `key`. Values in another format stay as they are, for the release that wrote
 * them, and this version stores its own beside them. Throws where the site's data is blocked.
 */
export function localKey(storage: { getItem(key: string): string | null }, key: string): string {
    return (storage.getItem(FORMAT_KEY) ?? LOCAL_FORMAT) === LOCAL_FORMAT ? key : `${key}.format-${LOCAL_FORMAT}`;
}
