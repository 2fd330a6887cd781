import pLimit from "p-limit";

/** Runs `work` while no other work under the same lock runs. Work that asks for its own lock waits for ever. */
export type Exclusively = <T>(work: () => Promise<T>) => Promise<T>;

/** A lock within one thread. */
export const oneAtATime = (): Exclusively => pLimit(1);
