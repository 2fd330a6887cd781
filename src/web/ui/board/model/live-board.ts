/** Follows the server's feed, and reconnects by itself. */
import { delay } from "../../../../shared/async/abort";
import { asDrydockError, type DrydockError } from "../../../../shared/errors";
import { Store } from "../../../../shared/state/store";
import type { ClassClient } from "../../../../classroom/api/client";
import { applyMessage, type Board, type FeedMessage } from "../../../../classroom/api/feed";
import { isTemporary } from "../../../../classroom/api/refusals";

export type BoardClient = Pick<ClassClient, "call" | "download" | "follow">;

export type Connection =
    | { kind: "connecting" | "live" }
    /** It keeps trying. */
    | { kind: "lost"; error: DrydockError }
    /** Trying again would not help. */
    | { kind: "refused"; error: DrydockError };

export interface LiveState {
    connection: Connection;
    /** The last that was known; undefined before the first snapshot, and once the server has refused the link. */
    board: Board | undefined;
    /** Milliseconds by which the server's clock is ahead of this computer's. */
    skew: number;
}

/** Milliseconds between attempts: doubling, up to the last. */
const FIRST_RETRY = 500;
const LAST_RETRY = 4_000;

export class LiveBoard extends Store<LiveState> {
    #client: BoardClient | undefined;
    /** Of the students whose results are as the last snapshot had them. The next one leaves those out. */
    #revisions = new Map<number, string>();

    /** `connect` asks which class runs at the address. */
    constructor(private readonly connect: () => Promise<BoardClient>) {
        super({ connection: { kind: "connecting" }, board: undefined, skew: 0 });
    }

    /** Defined whenever there is a board. */
    get client(): BoardClient | undefined {
        return this.#client;
    }

    /** Resolves when the signal aborts or the server refuses the link. */
    async follow(signal: AbortSignal): Promise<void> {
        for (let wait = FIRST_RETRY; !signal.aborted; wait = Math.min(2 * wait, LAST_RETRY)) {
            try {
                this.#client ??= await this.connect();
                await this.#client.follow(messages => this.#apply(messages), signal, [...this.#revisions]);
            } catch (thrown) {
                if (signal.aborted) return;
                if (this.state.connection.kind === "live") wait = FIRST_RETRY;
                const error = asDrydockError(thrown, "class.failed", "The board could not be updated.", "Reload it.");
                if (!isTemporary(error.code))
                    return this.set({ connection: { kind: "refused", error }, board: undefined, skew: 0 });
                this.set({ ...this.state, connection: { kind: "lost", error } });
            }
            await Promise.allSettled([delay(wait, signal)]);
        }
    }

    #apply(messages: readonly FeedMessage[]): void {
        let { board, skew } = this.state;
        for (const message of messages) {
            if ("now" in message) skew = message.now - Date.now();
            if (message.kind === "snapshot") this.#revisions = new Map(message.revisions);
            else if (message.kind === "result") this.#revisions.delete(message.result.student);
            else if (message.kind === "deleted") this.#revisions.delete(message.student);
            board = board ? applyMessage(board, message) : message.kind === "snapshot" ? message.board : undefined;
        }
        this.set({ connection: { kind: "live" }, board, skew });
    }
}
