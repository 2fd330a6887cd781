/**
 * One sandbox's share of the gateway's thread. What a byte or a request costs depends on what the sandbox put into it,
 * so the cost is measured: all work for a sandbox starts in a turn, and it gets one turn per round of the event loop.
 */
import pLimit from "p-limit";
import { delay } from "../../../shared/async/abort";
import { oneAtATime } from "../../../shared/async/exclusively";
import type { Bytes } from "../../../shared/bytes/bytes";
import { CPU, REQUESTS } from "./limits";

export class Budget {
    /** Runs the sandbox's requests. */
    readonly requests = pLimit(REQUESTS.active);
    readonly #inOrder = oneAtATime();
    /** Milliseconds of CPU time, as of `#at`. Negative: a debt. */
    #left = CPU.burst;
    #at = performance.now();

    /**
     * Resolves when the sandbox may continue. What the caller then does, until it waits for I/O or a timer, is charged,
     * with at least `least` milliseconds.
     */
    turn(least = 0): Promise<void> {
        return new Promise(start => void this.#inOrder(() => this.#take(start, least)));
    }

    /** The same bytes, each chunk in a turn. */
    metered(body: ReadableStream<Bytes>): ReadableStream<Bytes> {
        const reader = body.getReader();
        return new ReadableStream<Bytes>(
            {
                pull: async controller => {
                    const { done, value } = await reader.read();
                    await this.turn();
                    if (done) controller.close();
                    else controller.enqueue(value);
                },
                cancel: reason => reader.cancel(reason),
            },
            { highWaterMark: 0 },
        );
    }

    async #take(start: () => void, least: number): Promise<void> {
        const now = performance.now();
        this.#left = Math.min(CPU.burst, this.#left + (now - this.#at) * CPU.share);
        this.#at = now;
        if (this.#left < 0) await delay(-this.#left / CPU.share);
        await new Promise(resolve => setImmediate(resolve));
        const before = process.cpuUsage();
        start();
        // a tick that a microtask schedules runs when no microtask is left
        await new Promise(resolve => process.nextTick(resolve));
        const { user, system } = process.cpuUsage(before);
        this.#left -= Math.max(least, (user + system) / 1000);
    }
}
