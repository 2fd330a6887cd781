/** Runs `work` while no other work under the same lock runs. Work that asks for its own lock waits for ever. */
export type Exclusively = <T>(work: () => Promise<T>) => Promise<T>;

/** A lock within one thread. */
export function oneAtATime(): Exclusively {
    let last: Promise<unknown> = Promise.resolve();
    return work => {
        const result = last.then(work);
        last = result.catch(() => undefined); // its own caller gets the error
        return result;
    };
}
