import type { Duplex } from "../../shared/bytes/duplex";
import type { RecordedPage } from "../cpu/linking/recorder";
import type { Checkpoints, Clock, Machine, Tuning } from "../machine";

/** A machine in v86. It has every capability, and what the image builder needs to make a snapshot. */
export interface EmulatedMachine extends Required<Machine>, Checkpoints, Clock, Tuning {
    /**
     * The raw virtio port 1, 2 or 3 of the guest (/dev/vport*pN). There is one duplex for the machine's life, so ask
     * once. When the machine stops or dies, `readable` and `writable` error with the reason.
     */
    port(number: 1 | 2 | 3): Duplex;
    /**
     * Saves the machine's state and the disk blocks changed so far, for the image builder. The guest is paused
     * meanwhile. `state` as in saved-state.ts, uncompressed; `disk` pairs of byte offset and block.
     */
    save(): Promise<{ state: Uint8Array; disk: { offset: number; bytes: Uint8Array }[] }>;
    /** What the linker makes a module of. Empty without the option `records`. */
    takeRecording(): Promise<RecordedPage[]>;
}
