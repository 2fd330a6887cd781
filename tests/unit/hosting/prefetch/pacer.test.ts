import { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createPacer } from "../../../../src/hosting/prefetch/pacer";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A hundred requests for 100 kB each, at 1 MB a second. */
async function admittedIn(seconds: number, { isPrefetch = true, reads = true } = {}): Promise<number> {
    const admit = createPacer(1e6);
    let admitted = 0;
    for (let student = 0; student < 100; student++) {
        const request = { socket: { bytesWritten: 0 }, headers: isPrefetch ? { "x-drydock-prefetch": "1" } : {} };
        const response = new EventEmitter();
        void admit(request as IncomingMessage, response as ServerResponse).then(() => {
            admitted++;
            request.socket.bytesWritten += 1e5;
            if (reads) response.emit("close");
        });
    }
    await vi.advanceTimersByTimeAsync(seconds * 1000);
    return admitted;
}

test("a room's prefetching shares one rate, and other requests do not wait", async () => {
    expect(await admittedIn(3.9)).toBe(40);
    expect(await admittedIn(0, { isPrefetch: false })).toBe(100);
});

test("clients that stop reading lose their turn", async () => {
    expect(await admittedIn(11, { reads: false })).toBe(8);
});
