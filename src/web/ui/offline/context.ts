import { getContext } from "svelte";

const KEY = Symbol("offline");

/** For `mount`. `show` opens the dialog for offline use and backups. */
export const offlineContext = (show: () => void): Map<unknown, unknown> => new Map([[KEY, show]]);

/** undefined where there is no such dialog. */
export const getShowOffline = (): (() => void) | undefined => getContext(KEY);
