/** From guest to page: the agent asks about names and TCP connections (connections.go). */
import * as v from "valibot";
import { splice } from "../../shared/bytes/duplex";
import type { ConnectionHandler } from "./agent";
import { badReply } from "./failures";
import { encodeLine, type FrameReader } from "./frames";
import { bodyOf } from "./http";
import { asDuplex, type YamuxStream } from "./yamux-stream";

/** The student is root where the agent runs, and a host is shown in terminals and reports. */
const host = v.pipe(v.string(), v.regex(/^[\w.-]{1,253}$/));
const port = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65535));

const questionSchema = v.variant("op", [
    v.object({ op: v.literal("resolve"), host }),
    v.object({ op: v.literal("connect"), host, port, from: v.picklist(["engine", "guest", "container"]) }),
    v.object({ op: v.literal("failed"), host, port }),
]);

/** Rejects only before the reply. */
export async function answerConnection(
    header: unknown,
    stream: YamuxStream,
    input: FrameReader,
    handler: ConnectionHandler | undefined,
    signal: AbortSignal,
): Promise<void> {
    if (!v.is(questionSchema, header)) throw badReply("a request without its fields");
    let reply = {};
    if (header.op === "resolve") reply = { exists: (await handler?.exists(header.host)) ?? true };
    else if (header.op === "failed") await handler?.failed(header.host, header.port);
    else {
        const other = await handler?.connect(header, signal);
        if (other) {
            const reset = (reason: unknown): void => stream.reset(reason);
            const guest = { readable: bodyOf(input, () => undefined, reset), writable: asDuplex(stream).writable };
            return stream
                .write(encodeLine({ ok: true, relayed: true }))
                .then(() => splice(guest, other))
                .catch(reset);
        }
    }
    await stream.write(encodeLine({ ok: true, ...reply }));
    stream.end();
}
