/** The record of a guest's real connections, for the Network tab. Their content is encrypted, or at least not read. */
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { Store, type Readable } from "../../shared/state/store";
import type { RelayedConnection } from "../internet/relayed-connection";
import { watchedBody } from "../internet/watched-body";
import { reasonOf } from "./notices";
import { problemOf, type Relay } from "./relay";

/** So many that have ended are remembered. */
const KEPT = 200;

/** A download arrives in thousands of chunks; listeners are told five times a second. */
const TELL_MILLISECONDS = 200;

type Entry = { -readonly [Key in keyof RelayedConnection]: RelayedConnection[Key] };

export class ConnectionLog {
    readonly #store = new Store<readonly RelayedConnection[]>([]);
    /** Oldest first. */
    readonly list: Readable<readonly RelayedConnection[]> = this.#store;
    #entries: Entry[] = [];
    readonly #open = new Map<number, AbortController>();
    #next = 1;
    #telling: ReturnType<typeof setTimeout> | undefined;

    /** When a byte last passed, in milliseconds since 1970. */
    lastActive = 0;

    /** Without an id, all of them. */
    end(id?: number): void {
        for (const [one, controller] of this.#open) if (id === undefined || id === one) controller.abort();
    }

    /** Forgets those that have ended. */
    clear(): void {
        this.#entries = this.#entries.filter(({ id }) => this.#open.has(id));
        this.#tell();
    }

    /** As `relay.connect`, recorded. */
    async connect(relay: Relay, host: string, port: number, guestGone: AbortSignal): Promise<Duplex> {
        guestGone.throwIfAborted();
        const id = this.#next++;
        const entry: Entry = { id, host, port, began: Date.now(), state: "open", bytesUp: 0, bytesDown: 0 };
        const controller = new AbortController();
        const finish = (state: Entry["state"]): void => {
            if (!this.#open.delete(id)) return;
            Object.assign(entry, { state, ended: Date.now() });
            controller.abort();
            this.#tell();
        };
        this.#entries.push(entry);
        this.#open.set(id, controller);
        this.#tell();
        controller.signal.addEventListener("abort", () => finish("ended"));
        guestGone.addEventListener("abort", () => finish("closed"));
        try {
            return this.#counted(await relay.connect(host, port, controller.signal), entry, finish);
        } catch (thrown) {
            if (!controller.signal.aborted) entry.problem = reasonOf(problemOf(thrown), port);
            finish("failed");
            throw entry.problem ? thrown : controller.signal.reason;
        }
    }

    #counted({ readable, writable }: Duplex, entry: Entry, finish: (state: Entry["state"]) => void): Duplex {
        let directions = 2;
        const ended = (): void => void (--directions === 0 && finish("closed"));
        const failed = (): void => finish("closed");
        const count = (key: "bytesUp" | "bytesDown", { byteLength }: Bytes): void => {
            entry[key] += byteLength;
            this.lastActive = Date.now();
            this.#tell();
        };
        const writer = writable.getWriter();
        return {
            readable: watchedBody(readable, {
                bytes: chunk => count("bytesDown", chunk),
                ended,
                failed,
                cancelled: failed,
            }),
            writable: new WritableStream({
                write: chunk => (count("bytesUp", chunk), writer.write(chunk)),
                close: () => writer.close().then(ended),
                abort: failed,
            }),
        };
    }

    #tell(): void {
        if (this.#telling !== undefined) return;
        this.#telling = setTimeout(() => {
            this.#telling = undefined;
            let excess = this.#entries.length - this.#open.size - KEPT;
            this.#entries = this.#entries.filter(({ id }) => this.#open.has(id) || excess-- <= 0);
            this.#store.set(this.#entries.map(entry => ({ ...entry })));
        }, TELL_MILLISECONDS);
    }
}
