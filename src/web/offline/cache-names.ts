/** `path`: the site's. Small, because every visit asks whether there are downloads. */
import { storageName } from "../../shared/browser/site";

export const recordsCache = (path: string): string => storageName("drydock-offline", path);
export const shellCache = (path: string): string => storageName("drydock-offline-shell", path);
/** An empty cache, by which the service worker knows that this browser has opened the studio. */
export const studioMark = (path: string): string => storageName("drydock-studio", path);
/** The same for a language of the page's messages. */
export const languageMark = (path: string, language: string): string =>
    storageName(`drydock-language-${language.toLowerCase()}`, path);
