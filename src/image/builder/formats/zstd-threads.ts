/** zstd's compressor on worker threads, one for each core. Node has its own only from version 22.15 on. */
import { once } from "node:events";
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import pLimit from "p-limit";

const THREAD = `
const { parentPort, workerData } = require("node:worker_threads");
const zstd = require(workerData);
zstd.init().then(() => parentPort.on("message", ({ bytes, level }) => {
    const frame = zstd.compress(bytes, level);
    parentPort.postMessage(frame, [frame.buffer]);
}));
`;

/** Bytes. WebAssembly never gives memory back, so a thread exits after a larger input. */
const LARGE = 16 << 20;

const turn = pLimit(availableParallelism());
const idle: Worker[] = [];

function startThread(): Worker {
    const workerData = createRequire(import.meta.url).resolve("@bokuweb/zstd-wasm");
    return new Worker(THREAD, { eval: true, workerData, execArgv: [] });
}

/** One frame that states its size. The bytes are the same on every system. */
export const compressZstd = (input: Uint8Array, level: number): Promise<Buffer> =>
    turn(async () => {
        const thread = idle.pop() ?? startThread();
        const bytes = new Uint8Array(input); // a view would take its whole buffer along
        thread.ref();
        thread.postMessage({ bytes, level }, [bytes.buffer]);
        const [frame] = (await once(thread, "message")) as [Uint8Array];
        thread.unref();
        if (input.length > LARGE) await thread.terminate();
        else idle.push(thread);
        return Buffer.from(frame.buffer, frame.byteOffset, frame.length);
    });
