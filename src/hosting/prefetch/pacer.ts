/** Keeps all students' prefetching together below one rate, so that the rest of a room's Wi-Fi is free for those who wait. */
import type { IncomingMessage, ServerResponse } from "node:http";
import pLimit from "p-limit";
import { PREFETCH_HEADER } from "../../shared/domain/prefetch-list";

/** Responses at a time. Each has an equal share of the rate. */
const LANES = 4;

/** Milliseconds after which a client that has stopped reading loses its lane. */
const LONGEST_TURN = 10_000;

/** The result resolves when a request may be answered. */
export function createPacer(
    bytesPerSecond: number,
): (request: IncomingMessage, response: ServerResponse) => Promise<void> {
    const inLane = pLimit(LANES);
    async function takeTurn({ socket }: IncomingMessage, response: ServerResponse, admit: () => void): Promise<void> {
        const [before, began] = [socket.bytesWritten, performance.now()];
        admit();
        if (socket.destroyed) return;
        await Promise.race([new Promise(resolve => response.once("close", resolve)), pause(LONGEST_TURN)]);
        const due = (1000 * LANES * (socket.bytesWritten - before)) / bytesPerSecond;
        await pause(Math.max(0, due - (performance.now() - began)));
    }
    return async (request, response) => {
        if (PREFETCH_HEADER.toLowerCase() in request.headers)
            await new Promise<void>(admit => void inLane(takeTurn, request, response, admit));
    };
}

/** It does not keep a stopped server's process alive. */
const pause = (milliseconds: number): Promise<void> =>
    new Promise(resolve => setTimeout(resolve, milliseconds).unref());
