/**
 * The order in which a server's packs are built. The background works through its list, one pack at a time. A pack that
 * a student waits for does not queue behind that: it is built beside it, in the order of the requests.
 */
import pLimit from "p-limit";
import { briefCauseOf, causeOf } from "./failures";

export interface PackWork {
    /** Builds the pack and makes an image with it current. `isRequested`: it does not come from the background's list. */
    build(name: string, isRequested: boolean): Promise<void>;
    failed(name: string, cause: string): void;
    now?(): number;
}

export type QueuedPack = { state: "queued" } | { state: "building" } | { state: "failed"; cause: string };

/** Milliseconds before a request starts a failed pack again. An engine retries at once, and so do sixty students. */
export const RETRY_AFTER = 30_000;

export class PackQueue {
    readonly #statuses = new Map<string, QueuedPack>();
    readonly #failedAt = new Map<string, number>();
    readonly #background = pLimit(1);
    readonly #requests = pLimit(1);
    /** Requested and not finished, in order. */
    readonly #requested = new Set<string>();
    #isStopped = false;

    constructor(private readonly work: PackWork) {}

    /** undefined: the queue has nothing to do with it, or is done with it. */
    status(name: string): QueuedPack | undefined {
        return this.#statuses.get(name);
    }

    /** The requested packs that a request for this one waits for, or would wait for. */
    ahead(name: string): string[] {
        const requested = [...this.#requested];
        return this.#requested.has(name) ? requested.slice(0, requested.indexOf(name)) : requested;
    }

    /** Resolves when these packs, and those that were requested meanwhile, are done or have failed. */
    async start(names: readonly string[]): Promise<void> {
        for (const name of names)
            if (this.#statuses.get(name)?.state !== "building") this.#statuses.set(name, { state: "queued" });
        await Promise.all(names.map(name => this.#background(() => this.#build(name, false))));
        await this.#requests(async () => undefined);
    }

    want(name: string): void {
        const state = this.#statuses.get(name)?.state;
        if (state === "building" || this.#requested.has(name)) return;
        if (state === "failed" && this.#now() < this.#failedAt.get(name)! + RETRY_AFTER) return;
        this.#statuses.set(name, { state: "queued" });
        this.#requested.add(name);
        void this.#requests(async () => {
            await this.#build(name, true);
            this.#requested.delete(name);
        });
    }

    /** Starts nothing more, and reports no more failures. */
    stop(): void {
        this.#isStopped = true;
    }

    #now(): number {
        return this.work.now?.() ?? performance.now();
    }

    async #build(name: string, isRequested: boolean): Promise<void> {
        if (this.#isStopped || this.#statuses.get(name)?.state !== "queued") return;
        this.#statuses.set(name, { state: "building" });
        try {
            await this.work.build(name, isRequested);
            this.#statuses.delete(name);
        } catch (thrown) {
            this.#statuses.set(name, { state: "failed", cause: briefCauseOf(thrown) });
            this.#failedAt.set(name, this.#now());
            if (!this.#isStopped) this.work.failed(name, causeOf(thrown));
        }
    }
}
