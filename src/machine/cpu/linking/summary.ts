/** What decides whether to load a linked module, before any of it is read. */
import type { PageName } from "./page-names";

export interface ModuleSummary {
    /** Of its WebAssembly. */
    bytes: number;
    /** Of its hottest pages that no other module knew. A guest that runs one of them probably runs its program. */
    triggers: string[];
}

export const TRIGGER_LIMIT = 8;

/** A collision only loads a module for nothing, so a part of the name will do. */
export const triggerOf = (name: PageName): string => name.slice(0, 12);
