/**
 * Browsers do not tell a page that they have ended its worker. So the worker holds a Web Lock for as long as it lives,
 * and the page waits for it. Where there are no such locks, the guest's silence tells, after a minute and a half.
 */
import { toHex } from "../../shared/bytes/bytes";
import { secureContext } from "../../shared/browser/secure-context";

/** From the worker: the name of the lock that it holds now. */
export interface Alive {
    kind: "alive";
    lock: string;
}

/** For the worker. `tell` is called when it holds its lock. */
export function showLife(tell: (alive: Alive) => void): void {
    const lock = `drydock-thread:${toHex(crypto.getRandomValues(new Uint8Array(8)))}`;
    secureContext.locks
        ?.request(lock, () => {
            tell({ kind: "alive", lock });
            return new Promise<never>(() => undefined);
        })
        .catch((thrown: unknown) => console.warn("The page will not hear at once if this thread ends.", thrown));
}

/** Resolves when the worker that holds the lock has ended. */
export async function endOf({ lock }: Alive): Promise<void> {
    await secureContext.locks!.request(lock, () => undefined);
}
