import type { Debian } from "../pins/debian";
import type { ImageLock, Wishes } from "../pins/lock";
import type { Workshop } from "../stage-runner/stage";

/** The parts of a base that are compiled where the host can. Until then it has Debian's prebuilt ones. */
export const COMPILED_PARTS = ["kernel", "busybox"] as const;
export type CompiledPart = (typeof COMPILED_PARTS)[number];

/** What every stage may use. */
export interface Inputs {
    workshop: Workshop;
    lock: ImageLock;
    wishes: Wishes;
    compiled: ReadonlySet<CompiledPart>;
    /** Debian's packages. A build that finds everything in its cache needs no mirror. */
    debian(): Promise<Debian>;
}
