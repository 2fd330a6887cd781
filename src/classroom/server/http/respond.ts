import type { ServerResponse } from "node:http";
import type { Writable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";

export function sendJson(response: ServerResponse, status: number, value: unknown): void {
    const body = Buffer.from(JSON.stringify(value));
    response.writeHead(status, { "Content-Type": "application/json; charset=utf-8", "Content-Length": body.length });
    response.end(body);
}

export function beginDownload(response: ServerResponse, name: string, type: string): void {
    const plain = name.replace(/[^\w.-]+/g, "-");
    response.writeHead(200, { "Content-Type": type, "Content-Disposition": `attachment; filename="${plain}"` });
}

/** Makes each piece only when the client has taken the last, and lets other requests in between. */
export async function writePieces(
    response: Writable,
    pieces: Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>,
): Promise<void> {
    for await (const piece of pieces) {
        if (response.destroyed) return;
        if (!response.write(piece)) await drained(response);
        await nextTurn();
        if (response.destroyed) return;
    }
}

function drained(response: Writable): Promise<void> {
    return new Promise(resolve => {
        const done = () => {
            response.off("drain", done).off("close", done);
            resolve();
        };
        response.on("drain", done).on("close", done);
    });
}
