/** What the emitter needs to know of a region's surroundings. Offsets are from the start of its page. */
import type { Mode } from "../state";
import type { Signature } from "../wasm/statements";
import type { AccessStyle } from "./accesses";

/** A region of the same module. */
export interface Link {
    region: Signature;
    /** Of its page. */
    identity: number;
    offset: number;
}

/** Only a linked module has these, because the quick tier drops its regions one by one. */
export interface Links {
    /** Where a relative transfer goes: for certain within the page, and probably beyond it. */
    regionAt(offset: number): Link | undefined;
    /** Where the indirect transfer at this offset nearly always went. */
    usualTarget(offset: number): Link | undefined;
    /** Whether the instruction runs often enough to be worth more code. */
    isHot(offset: number): boolean;
}

/** Emits the code that counts for the linker. */
export interface Probes {
    /** At the region's start. */
    arrive(offset: number): void;
    /** Before each instruction. One that does not start a block runs as often as the one before. */
    run(offset: number, startsBlock: boolean): void;
    /** Before control goes to an instruction of the page that is not in the region. */
    leave(offset: number): void;
    /** Before a relative transfer to another page. */
    crossTo(offset: number): void;
    /** Before the indirect transfer at this offset. */
    jumpFrom(offset: number): void;
}

export interface Tier {
    mode: Mode;
    /** Of the page. */
    identity: number;
    runs(offset: number): number;
    accessStyle(offset: number): AccessStyle;
    links?: Links | undefined;
    probes?: Probes | undefined;
}
