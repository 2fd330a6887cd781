/** What a node of labstore answers. vm-images/hub/labstore/README.md describes it. */
import * as v from "valibot";
import type { Get } from "../../shared/domain/program-probe";

/** Go leaves out what is empty, and writes some empty lists as null. */
const list = <T extends v.GenericSchema>(item: T) => v.nullish(v.array(item), []);
const text = v.nullish(v.string(), "");
const vector = v.nullish(v.record(v.string(), v.number()), {});

const version = v.object({
    writer: v.string(),
    count: v.number(),
    /** What it replaces: {a: 3} stands for the writes a:1, a:2 and a:3. */
    saw: vector,
    /** Microseconds, by the writer's own clock. */
    time: v.number(),
    value: text,
    deleted: v.nullish(v.boolean(), false),
});
export type Version = v.InferOutput<typeof version>;

const copy = v.object({
    key: v.string(),
    hash: v.number(),
    role: v.picklist(["owner", "replica", "guest"]),
    versions: list(version),
});
export type Copy = v.InferOutput<typeof copy>;

const event = v.object({
    number: v.number(),
    node: v.string(),
    kind: v.string(),
    operation: text,
    from: text,
    to: text,
    key: text,
    value: text,
    versions: list(v.string()),
    knew: vector,
    /** Microseconds, by a clock that all containers share. */
    began: v.number(),
    ended: v.number(),
    /** The node's Lamport clock, and the sender's when it sent what arrived. */
    clock: v.number(),
    sent: v.nullish(v.number(), 0),
    outcome: text,
    answered: list(v.string()),
    missing: list(v.string()),
    detail: text,
});
export type StoreEvent = v.InferOutput<typeof event>;

const status = v.object({
    node: v.string(),
    mode: v.string(),
    settings: v.object({
        n: v.nullish(v.number()),
        r: v.nullish(v.number()),
        w: v.nullish(v.number()),
        partition: text,
        conflicts: text,
        primary: text,
        /** How far its clock is ahead, as Go writes durations: "0s", "1h0m0s", "-1m30s". */
        skew: v.nullish(v.string(), "0s"),
    }),
    peers: list(v.object({ node: v.string(), answers: v.boolean(), owed: v.nullish(v.number(), 0) })),
});
export type StoreStatus = v.InferOutput<typeof status>;

const ring = v.object({
    placement: v.string(),
    size: v.number(),
    nodes: list(v.object({ node: v.string(), positions: list(v.number()), share: v.nullish(v.number(), 0) })),
    keys: list(v.object({ key: v.string(), hash: v.number(), nodes: list(v.string()) })),
});
export type Ring = v.InferOutput<typeof ring>;

const keys = v.object({ keys: list(copy) });
const history = v.object({ node: v.string(), events: list(event) });

export interface StoreAnswer {
    status: StoreStatus;
    copies: readonly Copy[];
    /** The latest, oldest first. */
    events: readonly StoreEvent[];
}

/** More are not shown. */
const EVENTS_KEPT = 300;

/**
 * Asks a node for what is new since `last`; only if something is, or if `all` is set, for the rest too. So a quiet node
 * costs one small request. Rejects if it does not answer as a node of labstore does.
 */
export async function askStore(get: Get, last: StoreAnswer | undefined, all: boolean): Promise<StoreAnswer> {
    const since = last?.events.at(-1)?.number ?? 0;
    const { events } = v.parse(history, await get(`/history?since=${since}`));
    if (last && !all && events.length === 0) return last;
    return {
        status: v.parse(status, await get("/status")),
        copies: v.parse(keys, await get("/keys")).keys,
        events: [...(last?.events ?? []), ...events].slice(-EVENTS_KEPT),
    };
}

export async function askRing(get: Get, keysToPlace: readonly string[]): Promise<Ring> {
    return v.parse(ring, await get(`/ring?keys=${keysToPlace.map(encodeURIComponent).join(",")}`));
}
