/** When the work that counts was done, and whether that was too late. Times are milliseconds since 1970. */
import * as v from "valibot";

/** Which passes earn nothing: none, the late ones, or also those that only an outage of the server made late. */
export const LATE_POLICIES = ["count", "drop-late", "drop-received-late"] as const;
export type LatePolicy = (typeof LATE_POLICIES)[number];

/** undefined: on time. */
export type Late = "reported-on-time" | "late";

export interface Timing {
    /** By the student's clock. */
    at: number;
    receivedAt: number;
}

/** When a class server got the parts of a student's work in one lesson. null: before it saved such times. */
export const arrivalsSchema = v.object({
    /** For each recording, the number of events that it had at each arrival, and the time. The first arrival comes first. */
    recordings: v.array(v.array(v.tuple([v.number(), v.nullable(v.number())]))),
    /** The last change of the workspace or the transcript. */
    changedAt: v.nullable(v.number()),
});
export type Arrivals = v.InferOutput<typeof arrivalsSchema>;

/** A page sends a recording just after its pass. A due date between the two requests must not make the work late. */
const RECORDING_DELAY = 60_000;

/** A recording's times may be any number, and one beyond the range of `Date` would make a board refuse its feed. */
const LAST_DATE = 8.64e15;

/** `first`: of the step's first pass. `work`: of the work that a replay verified. */
export function countedTiming(first: Timing, work: { at: number; receivedAt?: number | undefined }): Timing {
    // the difference of two readings of the student's clock does not depend on how wrong that clock is
    const receivedAt = work.receivedAt ?? first.receivedAt + work.at - first.at;
    if (receivedAt <= first.receivedAt + RECORDING_DELAY) return first;
    return { at: Math.min(Math.max(first.at, work.at), LAST_DATE), receivedAt: Math.min(receivedAt, LAST_DATE) };
}

/** A time in which the class server could not take work. `until` includes the time that pages get to send theirs. */
export const outageSchema = v.object({ since: v.number(), until: v.number() });
export type Outage = v.InferOutput<typeof outageSchema>;

/**
 * When the work was done: at its arrival, since a student can set their clock. That clock counts only for work that
 * arrives after an outage, and only back to the outage's start.
 */
export function doneAt({ at, receivedAt }: Timing, outages: readonly Outage[]): number {
    const earliest = outages.reduce(
        (time, { since, until }) => (receivedAt <= until ? Math.min(time, since) : time),
        receivedAt,
    );
    return Math.min(Math.max(at, earliest), receivedAt);
}

export function latenessOf(timing: { receivedAt: number; doneAt: number }, due: number | null): Late | undefined {
    if (due === null || timing.receivedAt <= due) return undefined;
    return timing.doneAt <= due ? "reported-on-time" : "late";
}

export const isDropped = (lateness: Late | undefined, policy: LatePolicy): boolean =>
    policy === "drop-received-late" ? lateness !== undefined : policy === "drop-late" && lateness === "late";
