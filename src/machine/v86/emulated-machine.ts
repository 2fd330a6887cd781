import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import type { Checkpoints, Clock, Machine, Tuning } from "../machine";

/**
 * What the emulator has compiled. It fits only the state that was saved with it, which then includes the emulator's own
 * memory.
 */
export interface SavedCode {
    /** WebAssembly modules, with a function for each page of compiled code. */
    modules: Bytes[];
    /** Where the guest's memory begins in the emulator's, bytes. */
    guestAt: number;
    /** The guest's time stamp counter, low and high half. */
    clock: [number, number];
}

/** A machine in v86. It has every capability, and what the image builder needs to make a snapshot. */
export interface EmulatedMachine extends Required<Machine>, Checkpoints, Clock, Tuning {
    /**
     * The raw virtio port 1, 2 or 3 of the guest (/dev/vport*pN). There is one duplex for the machine's life, so ask
     * once. When the machine stops or dies, `readable` and `writable` error with the reason.
     */
    port(number: 1 | 2 | 3): Duplex;
    /** Drops all compiled code; whatever is hot afterwards is compiled again. */
    forgetCode(): void;
    /**
     * Saves the machine's state and the disk blocks changed so far, for the image builder. The guest is paused
     * meanwhile. `state` as in saved-state.ts, uncompressed; `disk` pairs of byte offset and block; `code` if the
     * machine keeps it.
     */
    save(): Promise<{ state: Uint8Array; code?: SavedCode; disk: { offset: number; bytes: Uint8Array }[] }>;
}
