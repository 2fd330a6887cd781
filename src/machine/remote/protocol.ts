/** Between a page and the gateway, over one WebSocket: binary messages are the agent's stream, text messages are these. */
import * as v from "valibot";
import type { Bytes } from "../../shared/bytes/bytes";
import type { WireError } from "../wire-error";
import type { Acknowledgement } from "./resumable-stream";
import type { SandboxOffer } from "../../shared/domain/sandbox-offer";

/** Milliseconds between the gateway's heartbeats. A page cannot see the pings of a WebSocket itself. */
export const HEARTBEAT = 5_000;

const id = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));
const position = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** The first message of each connection. */
export const helloSchema = v.object({
    kind: v.literal("hello"),
    /** The link's secret. For a sandbox, "<that secret>:<the browser's own id>" or the student's token in the class. */
    secret: v.string(),
    /** The page chooses it, so that a repeated hello starts no second guest. */
    guest: id,
    /** New with each load of the page. */
    stream: id,
    /** Set once the stream has been connected: the bytes that the page has received. */
    resumeAt: v.optional(position),
});

export type Hello = v.InferOutput<typeof helloSchema>;

export const toGatewaySchema = v.variant("kind", [
    v.object({ kind: v.literal("ack"), read: position }),
    // for the sandbox's internet, which lies in a higher layer
    v.object({ kind: v.literal("network"), body: v.unknown() }),
    // a keystroke or a click; at most one in a few seconds
    v.object({ kind: v.literal("activity") }),
    // after each "ready", and when it changes
    v.object({ kind: v.literal("visibility"), hidden: v.boolean() }),
    v.object({ kind: v.literal("stop") }),
]);

export type ToGateway = v.InferOutput<typeof toGatewaySchema>;

/** "hidden" includes the time without a connection. */
export type TimeLimit = "idle" | "hidden" | "total";

export type ToPage =
    /** `reattached`: an earlier page started the guest. `offer`: only of a sandbox. */
    | { kind: "ready"; resumeAt: number; reattached: boolean; offer?: SandboxOffer }
    /** Before "ready", while the server is full. 1 is next; 0: the wait is over, and a sandbox is starting. */
    | { kind: "queued"; position: number }
    /** The sandbox ends in `seconds`, with "gateway.idle", "gateway.hidden" or "gateway.total". Repeated after "ready". */
    | { kind: "expiring"; limit: TimeLimit; seconds: number }
    /** Withdraws "expiring", as "ready" does. */
    | { kind: "extended" }
    | Acknowledgement
    | { kind: "network"; body: unknown }
    | { kind: "heartbeat" }
    /** Final: the page does not connect again. */
    | { kind: "failed"; error: WireError };

export const encodeMessage = (message: Bytes | Hello | ToGateway | ToPage): Bytes | string =>
    "kind" in message ? JSON.stringify(message) : message;
