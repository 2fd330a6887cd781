import type { Debian } from "../pins/debian";
import type { ImageLock, Wishes } from "../pins/lock";
import type { Workshop } from "../stage-runner/stage";

/** What every stage may use. */
export interface Inputs {
    workshop: Workshop;
    lock: ImageLock;
    wishes: Wishes;
    /** Debian's packages. A build that finds everything in its cache needs no mirror. */
    debian(): Promise<Debian>;
}
