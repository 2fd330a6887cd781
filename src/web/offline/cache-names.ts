/** `path`: the site's. Small, because every visit asks whether there are downloads. */
import { storageName } from "../../shared/browser/site";

export const recordsCache = (path: string): string => storageName("drydock-offline", path);
export const shellCache = (path: string): string => storageName("drydock-offline-shell", path);
