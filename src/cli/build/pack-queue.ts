/**
 * The order in which a server's packs are built. The background works through its list, one pack at a time. A pack that
 * a student waits for does not queue behind that: it is built beside it, in the order of the requests.
 */
import { DrydockError, messageOf } from "../../base/errors";
import type { PackStatus } from "../../base/pack-status";
import { Queue } from "../../base/queue";

export interface PackWork {
    /** Builds the pack and makes an image with it current. */
    build(name: string, progress: (text: string) => void): Promise<void>;
    /** What follows once no pack is left in the background's list, and again after later packs. */
    finish(): Promise<void>;
    /** `name` undefined: `finish` failed. */
    failed(name: string | undefined, cause: string): void;
    now?(): number;
}

/** Milliseconds before a request starts a failed pack again. An engine retries at once, and so do sixty students. */
export const RETRY_AFTER = 30_000;

const causeOf = (thrown: unknown): string =>
    thrown instanceof DrydockError
        ? [thrown.message, ...(thrown.cause === undefined ? [] : [`(${messageOf(thrown.cause)})`]), thrown.advice].join(
              " ",
          )
        : messageOf(thrown);

/** For the page. The message of a failed program ends with its log, whose last line most often says why. */
function briefCauseOf(thrown: unknown): string {
    const [first, ...rest] = messageOf(thrown).trim().split("\n");
    return [first, ...rest.slice(-1)].join(" ").slice(0, 400);
}

export class PackQueue {
    readonly #statuses = new Map<string, PackStatus>();
    readonly #failedAt = new Map<string, number>();
    readonly #background = new Queue();
    readonly #wanted = new Queue();
    /** Requested, and not started yet. */
    readonly #ahead = new Set<string>();
    #isFinishQueued = false;
    #isStopped = false;

    constructor(private readonly work: PackWork) {}

    /** undefined: the queue has nothing to do with it, or is done with it. */
    status(name: string): PackStatus | undefined {
        return this.#statuses.get(name);
    }

    /** Resolves when these packs and what follows them are done or have failed. */
    start(names: readonly string[]): Promise<void> {
        for (const name of names) {
            this.#statuses.set(name, { state: "queued" });
            void this.#background.run(() => this.#build(name));
        }
        return this.#finishLater();
    }

    want(name: string): void {
        const state = this.#statuses.get(name)?.state;
        if (state === "building" || this.#ahead.has(name)) return;
        if (state === "failed" && this.#now() < this.#failedAt.get(name)! + RETRY_AFTER) return;
        this.#statuses.set(name, { state: "queued" });
        this.#ahead.add(name);
        void this.#wanted.run(async () => {
            this.#ahead.delete(name);
            if (await this.#build(name)) void this.#finishLater();
        });
    }

    /** Starts nothing more, and reports no more failures. */
    stop(): void {
        this.#isStopped = true;
    }

    #now(): number {
        return this.work.now?.() ?? performance.now();
    }

    /** Resolves to whether this call built it. */
    async #build(name: string): Promise<boolean> {
        if (this.#isStopped || this.#statuses.get(name)?.state !== "queued") return false;
        const show = (progress: string): void => void this.#statuses.set(name, { state: "building", progress });
        show("starting");
        try {
            await this.work.build(name, text => this.#statuses.get(name)?.state === "building" && show(text));
            this.#statuses.delete(name);
            return true;
        } catch (thrown) {
            this.#statuses.set(name, { state: "failed", cause: briefCauseOf(thrown) });
            this.#failedAt.set(name, this.#now());
            if (!this.#isStopped) this.work.failed(name, causeOf(thrown));
            return false;
        }
    }

    async #finishLater(): Promise<void> {
        if (this.#isFinishQueued) return;
        this.#isFinishQueued = true;
        await this.#background.run(async () => {
            await this.#wanted.run(async () => undefined); // one new base for all that are under way
            this.#isFinishQueued = false;
            if (this.#isStopped) return;
            await this.work.finish().catch((thrown: unknown) => {
                if (!this.#isStopped) this.work.failed(undefined, causeOf(thrown));
            });
        });
    }
}
