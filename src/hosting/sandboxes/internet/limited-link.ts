import type { Duplex as NodeDuplex } from "node:stream";
import { deferred, type Deferred } from "../../../shared/async/deferred";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { Duplex } from "../../../shared/bytes/duplex";
import { Budget } from "./budget";
import { CPU, LINK } from "./limits";

/**
 * An untrusted agent's stream. It is read only as fast as `budget` allows, and only while the agent reads too: each of its
 * pings would otherwise add a reply to the queue.
 */
export function limitedLink(link: NodeDuplex, budget = new Budget()): Duplex {
    const chunks = link[Symbol.asyncIterator]() as AsyncIterator<Buffer, undefined>;
    let rest: Uint8Array = new Uint8Array(0);
    let congestion: Deferred<void> | undefined;
    const relieve = (): void => {
        congestion?.resolve();
        congestion = undefined;
    };
    link.on("drain", relieve).on("close", relieve);
    link.on("error", relieve); // the next read throws it
    const destroy = (): void => void link.destroy();

    return {
        readable: new ReadableStream<Bytes>(
            {
                async pull(controller) {
                    if (rest.byteLength === 0) {
                        const { done, value } = await chunks.next();
                        if (done) return controller.close();
                        rest = value;
                    }
                    const slice = new Uint8Array(rest.subarray(0, LINK.slice));
                    rest = rest.subarray(slice.byteLength);
                    // after a drain, queued writes may fill the link again before the turn comes
                    do {
                        await congestion?.promise;
                        await budget.turn((slice.byteLength / 1e6) * CPU.megabyte);
                    } while (congestion);
                    controller.enqueue(slice);
                },
                cancel: destroy,
            },
            { highWaterMark: 0 },
        ),
        writable: new WritableStream<Bytes>({
            async write(bytes) {
                if (!link.writable) throw new Error("the link to the sandbox is closed");
                if (!link.writableCorked) {
                    // one system call for the frames of a turn
                    link.cork();
                    process.nextTick(() => link.uncork());
                }
                if (link.write(bytes) || link.writableLength <= LINK.unsent) return;
                congestion = deferred<void>();
                await congestion.promise;
            },
            close: () => void link.end(),
            abort: destroy,
        }),
    };
}
