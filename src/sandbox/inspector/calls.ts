/** What programs of the machine ask the engine, as it passes through the engine's socket. */
import type { DrydockError } from "../../shared/errors";
import type { Readable } from "../../shared/state/store";

export interface CallMessage {
    headers: readonly (readonly [name: string, value: string])[];
    /** The beginning of the body; "" if there is none, or if it is no text. */
    text: string;
    /** Of the whole body. */
    bytes: number;
    /** What the body is. `cut`: text of which only the beginning is kept. */
    kind: "none" | "text" | "cut" | "binary";
}

/** One request and its answer. Passwords and the like are masked. */
export interface EngineCall {
    /** Counts up over all machines of a visit. */
    id: number;
    /** Milliseconds since 1970, guest clock. */
    began: number;
    ended: number | undefined;
    /** left: it was still open when the recording ended. */
    state: "open" | "ended" | "left";
    /** The command that sent it, as typed: "docker run --rm busybox true". */
    command: string;
    /** The same for all calls of one command. */
    run: number;
    /** A container's program sent it. */
    fromContainer: boolean;
    method: string;
    /** With the query. */
    path: string;
    status: number | undefined;
    /** After this answer the connection carried another protocol, such as a terminal's bytes. */
    raw: boolean;
    request: CallMessage;
    answer: CallMessage;
}

export interface CallsState {
    /** Whether the machine reports calls now. */
    recording: boolean;
    /** Why it does not. */
    problem: DrydockError | undefined;
    /** Oldest first. */
    calls: readonly EngineCall[];
    /** Calls that came faster than they could be reported. */
    missed: number;
}

/** Calls are recorded only while somebody subscribes. Those seen stay until `clear`. */
export interface Calls extends Readable<CallsState> {
    clear(): void;
}
