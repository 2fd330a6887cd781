import { toHex } from "../../../shared/bytes/bytes";
import type { Gap } from "../../../course/runner/runner";

/** What a page knows of a machine, beyond what it sees in it. */
export interface MachineLife {
    /** Proves to its agent that this is the page whose terminals wait there. */
    key: string;
    /** When it began, in milliseconds since 1970. */
    since: number;
    /** What it has forgotten since, because it was set back to a kept point. */
    gaps: readonly Gap[];
    /** The imported courses whose lessons it has run, if any. What they have started may still run. */
    imported?: readonly string[] | undefined;
}

export const newLife = (): MachineLife => ({
    key: toHex(crypto.getRandomValues(new Uint8Array(16))),
    since: Date.now(),
    gaps: [],
});
