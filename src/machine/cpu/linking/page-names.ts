/** Linked code is found by its page's content. */
import { PAGE_BYTES } from "../layout";
import type { Mode } from "../state";

/** Returns 64 hex digits. A guest that could make two pages collide could have another process run its code. */
export type HashPage = (bytes: Uint8Array) => string;

/** The page's hash, and then the digit of the mode that it runs in. */
export type PageName = string;

export const nameOf = (hash: string, mode: Mode): PageName => hash + String(mode);

export const modeOf = (name: PageName): Mode => Number(name.at(-1));

/** Identities from here on come from a name, and those below are serial numbers. All are safe integers. */
export const FIRST_NAMED = 2 ** 52;

/** Too short to be trusted by itself: a module whose identity another page has already is refused. */
export const identityOf = (name: PageName): number =>
    FIRST_NAMED + ((parseInt(name.slice(0, 10), 16) + modeOf(name)) % 2 ** 40) * PAGE_BYTES;
