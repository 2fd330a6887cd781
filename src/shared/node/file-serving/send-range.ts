/**
 * Sends part of a file through one buffer, which the next response reuses. A read stream allocates a buffer for every
 * read, and with a room downloading at once, those pile up faster than they are collected.
 */
import { open } from "node:fs/promises";
import type { ServerResponse } from "node:http";

const BUFFER_BYTES = 64 << 10;

/** Six connections for each student of a large room. */
const SPARE_BUFFERS = 512;

const spare: Buffer[] = [];

/** Resolves to whether the chunk has left, and its memory may be reused. False: the client went away. */
function write(response: ServerResponse, chunk: Buffer): Promise<boolean> {
    const { socket } = response.req;
    if (socket.destroyed) return Promise.resolve(false);
    return new Promise(resolve => {
        const left = () => resolve(false);
        socket.once("close", left);
        response.write(chunk, error => {
            socket.off("close", left);
            resolve(!error);
        });
    });
}

/** Ends the response. `end` is exclusive. It is no error if the client goes away. */
export async function sendRange(response: ServerResponse, path: string, start: number, end: number): Promise<void> {
    const file = await open(path);
    try {
        const buffer = spare.pop() ?? Buffer.allocUnsafeSlow(BUFFER_BYTES);
        for (let at = start; at < end;) {
            const { bytesRead } = await file.read(buffer, 0, Math.min(BUFFER_BYTES, end - at), at);
            if (bytesRead === 0) throw new Error("the file became shorter while it was sent");
            if (!(await write(response, buffer.subarray(0, bytesRead)))) return;
            at += bytesRead;
        }
        if (spare.length < SPARE_BUFFERS) spare.push(buffer);
        response.end();
    } finally {
        await file.close();
    }
}
