/**
 * Paces the checks of join codes and personal codes, which bounds guessing. A room may share one address, so refusing
 * an address after wrong codes would let one student lock everyone out. Nobody is refused here: each check waits its
 * turn, and a connection has one place in the queue.
 */
import type { Socket } from "node:net";
import { msg } from "../../../shared/i18n/message";
import { LIMITS } from "../../api/limits";
import { refusal } from "../refusal";

/** Windows' timers are no finer than 16 ms. */
const TICK_MS = 20;

export class CodeQueue {
    /** In order of arrival. */
    readonly #waiting = new Map<Pick<Socket, "destroyed">, (hasTurn: boolean) => void>();
    #timer: NodeJS.Timeout | undefined;

    /** Resolves to false if the connection has closed meanwhile. Throws "class.too-fast" for a pipelined request. */
    turn(connection: Pick<Socket, "destroyed">): Promise<boolean> {
        if (this.#waiting.has(connection))
            throw refusal("class.too-fast", msg("A code is still being checked."), msg("Wait for it, then try again."));
        this.#timer ??= setTimeout(() => this.#admit(), TICK_MS);
        return new Promise(resolve => this.#waiting.set(connection, resolve));
    }

    close(): void {
        clearTimeout(this.#timer);
        for (const resolve of this.#waiting.values()) resolve(false);
        this.#waiting.clear();
    }

    #admit(): void {
        let turns = (LIMITS.codesPerSecond * TICK_MS) / 1_000;
        for (const [connection, resolve] of this.#waiting) {
            if (!connection.destroyed && turns-- <= 0) continue;
            this.#waiting.delete(connection);
            resolve(!connection.destroyed);
        }
        this.#timer = this.#waiting.size > 0 ? setTimeout(() => this.#admit(), TICK_MS) : undefined;
    }
}
