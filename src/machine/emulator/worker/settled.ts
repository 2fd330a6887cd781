/** How a promise has ended. */
export type Settled<T> = { value: T } | { thrown: unknown };

/** Throws what the promise was rejected with. */
export function valueOf<T>(settled: Settled<T>): T {
    if ("thrown" in settled) throw settled.thrown;
    return settled.value;
}

/** Wraps a promise that is looked at later, so that it does not count as unhandled meanwhile. */
export async function settled<T>(promise: Promise<T>): Promise<Settled<T>> {
    try {
        return { value: await promise };
    } catch (thrown) {
        return { thrown };
    }
}
