/**
 * The chunks of an image's disk: fetched when first needed, checked, decoded, and kept in memory up to a limit.
 *
 * A chunk that cannot be fetched is handled in one of two ways. If the network is silent, the chunk is requested again,
 * at growing intervals, until `patience` runs out; the listener is told if the guest waits for it. If the chunk is
 * missing or damaged, it is fetched once more, bypassing the browser's cache, and then given up with a named error.
 */
import { abortable, delay } from "../../../shared/async/abort";
import { toHex, type Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { sha256 } from "../../image/digest";
import { chunkDamaged, chunkMissing, unreachable } from "../../errors";
import type { FetchFile } from "../../image/loader";
import { chunkPath, HASH_BYTES, type ChunkTable } from "../../image/chunk-table";
import { LeastRecentlyUsed } from "./least-recently-used";
import { decodeFrame } from "../../image/zstd";

export interface ChunkStoreOptions {
    base: string;
    table: ChunkTable;
    fetchFile: FetchFile;
    /** Bytes of decoded chunks kept in memory, and as many again for prefetched ones that have not been read. */
    memoryLimit?: number;
    /** Milliseconds between the first and second attempt, and at most; doubled in between. */
    firstPause?: number;
    lastPause?: number;
    /** Milliseconds after which a request counts as unanswered. */
    answerWithin?: number;
    /** Milliseconds after which a silent network becomes an error; never, if left out. */
    patience?: number;
    /** Chunks that the site may not have: a silent network is an error at once. */
    isOptional?: (chunk: number) => boolean;
    /**
     * Called when a chunk that is needed now does not come because the network is silent (with its error), and when no
     * such chunk is missing any more (with undefined).
     */
    onWaiting?: (cause: unknown) => void;
}

/** A chunk that is being loaded. */
interface Loading {
    bytes: Promise<Uint8Array>;
    /** Somebody waits for it; otherwise it is loaded ahead. */
    needed: boolean;
}

const MEMORY_LIMIT = 96 << 20;
const FIRST_PAUSE = 250;
const LAST_PAUSE = 8000;
/** Shorter than the 30 s after which the guest's disk driver resets the disk. */
const ANSWER_WITHIN = 20_000;

export class ChunkStore {
    readonly table: ChunkTable;
    /** Bytes received over the network, and chunks. */
    fetchedBytes = 0;
    fetchedChunks = 0;
    /** Called with each chunk that has been loaded. */
    onLoaded: (chunk: number, bytes: Uint8Array) => void = () => undefined;
    #options: Required<ChunkStoreOptions>;
    #memory: LeastRecentlyUsed<string>;
    /** Prefetched, and not read since. The guest's other reads would push them out of `#memory` before their turn. */
    #unread = new Map<string, Uint8Array>();
    #everLoaded = new Set<string>();
    #inFlight = new Map<string, Loading>();
    /** Needed chunks for which the network is silent. */
    #missed = new Set<string>();
    #zeros: Uint8Array;
    #ended = new AbortController();

    constructor(options: ChunkStoreOptions) {
        const {
            memoryLimit = MEMORY_LIMIT,
            firstPause = FIRST_PAUSE,
            lastPause = LAST_PAUSE,
            answerWithin = ANSWER_WITHIN,
            patience = Number.POSITIVE_INFINITY,
            isOptional = () => false,
            onWaiting = () => undefined,
        } = options;
        const pauses = { firstPause, lastPause, answerWithin, patience };
        this.#options = { ...options, ...pauses, memoryLimit, isOptional, onWaiting };
        this.table = options.table;
        this.#memory = new LeastRecentlyUsed(memoryLimit);
        this.#zeros = new Uint8Array(options.table.chunkBytes);
    }

    /** How many fetches are under way. */
    get busy(): number {
        return this.#inFlight.size;
    }

    /** The chunk if it is in memory. Do not write to it. */
    peek(chunk: number): Uint8Array | undefined {
        const hash = this.table.hash(chunk);
        return hash === undefined ? this.#zeros : this.#read(hash);
    }

    /** True if loading the chunk ahead would gain nothing: it is here, or on its way. */
    has(chunk: number): boolean {
        const hash = this.table.hash(chunk);
        return hash === undefined || this.#memory.has(hash) || this.#unread.has(hash) || this.#inFlight.has(hash);
    }

    /** For one more prefetched chunk. */
    get hasRoom(): boolean {
        return (this.#unread.size + 1) * this.table.chunkBytes <= this.#memory.limit;
    }

    /**
     * Keeps the chunk until it is read. Resolves to false if it has been loaded before, since the guest then has what it
     * wanted in its page cache. Rejects as `load` does.
     */
    async prefetch(chunk: number): Promise<boolean> {
        const hash = this.table.hash(chunk);
        if (hash === undefined || this.#everLoaded.has(hash) || this.#inFlight.has(hash)) return false;
        const bytes = this.load(chunk, "low");
        const loading = this.#inFlight.get(hash)!;
        await bytes.then(loaded => loading.needed || this.#unread.set(hash, loaded));
        return true;
    }

    /**
     * Rejects with "image.chunk-missing", "image.chunk-damaged" or "image.unreachable". Callers that want the same
     * chunk share its fetch.
     */
    load(chunk: number, priority: RequestPriority = "high"): Promise<Uint8Array> {
        const hash = this.table.hash(chunk);
        if (hash === undefined) return Promise.resolve(this.#zeros);
        const here = this.#read(hash);
        if (here) return Promise.resolve(here);
        const needed = priority !== "low";
        const underWay = this.#inFlight.get(hash);
        if (underWay) {
            underWay.needed ||= needed;
            return underWay.bytes;
        }
        const loading = { needed } as Loading;
        this.#inFlight.set(hash, loading);
        loading.bytes = this.#loadChecked(chunk, hash, priority)
            .then(bytes => {
                this.#memory.set(hash, bytes);
                this.#everLoaded.add(hash);
                this.onLoaded(chunk, bytes);
                return bytes;
            })
            .finally(() => {
                this.#inFlight.delete(hash);
                if (this.#missed.delete(hash) && this.#missed.size === 0) this.#options.onWaiting(undefined);
            });
        return loading.bytes;
    }

    /** Stops waiting between attempts. */
    end(): void {
        this.#ended.abort();
    }

    #read(hash: string): Uint8Array | undefined {
        const prefetched = this.#unread.get(hash);
        if (prefetched && this.#unread.delete(hash)) this.#memory.set(hash, prefetched);
        return this.#memory.get(hash);
    }

    async #loadChecked(chunk: number, hash: string, priority: RequestPriority): Promise<Uint8Array> {
        try {
            return await this.#decode(chunk, hash, await this.#fetch(chunk, hash, priority, "default"));
        } catch (thrown) {
            if (!(thrown instanceof DrydockError) || thrown.code === "image.unreachable") throw thrown;
            // a proxy's or the browser's cache may hold a bad copy under this address for ever: bypass it, once
            return await this.#decode(chunk, hash, await this.#fetch(chunk, hash, priority, "reload"));
        }
    }

    async #decode(chunk: number, hash: string, stored: Bytes): Promise<Uint8Array> {
        let bytes: Bytes;
        try {
            bytes = await decodeFrame(stored, this.table.chunkBytes);
        } catch (thrown) {
            throw chunkDamaged(chunk, thrown);
        }
        const found = toHex((await sha256(bytes)).subarray(0, HASH_BYTES));
        if (found !== hash) throw chunkDamaged(chunk, new Error(`its hash is ${found}, not ${hash}`));
        return bytes;
    }

    async #fetch(chunk: number, hash: string, priority: RequestPriority, cache: RequestCache): Promise<Bytes> {
        const { base, firstPause, lastPause, patience, isOptional, onWaiting } = this.#options;
        const url = new URL(chunkPath(hash), base).href;
        const end = performance.now() + (isOptional(chunk) ? 0 : patience);
        for (let pause = firstPause, failures = 1; ; pause = Math.min(2 * pause, lastPause), failures++) {
            try {
                const bytes = await this.#attempt(chunk, url, priority, cache);
                this.fetchedBytes += bytes.byteLength;
                this.fetchedChunks++;
                return bytes;
            } catch (thrown) {
                if (thrown instanceof DrydockError) throw thrown;
                this.#ended.signal.throwIfAborted();
                if (performance.now() + pause > end) throw unreachable(chunkPath(hash), thrown);
                if (failures > 1 && this.#inFlight.get(hash)?.needed) {
                    this.#missed.add(hash);
                    onWaiting(thrown);
                }
            }
            await delay(pause, this.#ended.signal);
        }
    }

    async #attempt(chunk: number, url: string, priority: RequestPriority, cache: RequestCache): Promise<Bytes> {
        const attempt = new AbortController();
        const giveUp = () => attempt.abort(new Error("no answer"));
        const timer = setTimeout(giveUp, this.#options.answerWithin);
        this.#ended.signal.addEventListener("abort", giveUp, { once: true });
        try {
            const response = await abortable(
                this.#options.fetchFile(url, { cache, priority, signal: attempt.signal }),
                attempt.signal,
            );
            if (response.status >= 400 && response.status < 500 && response.status !== 429)
                throw chunkMissing(chunk, new Error(`status ${response.status}`));
            if (!response.ok) throw new Error(`status ${response.status}`);
            return new Uint8Array(await abortable(response.arrayBuffer(), attempt.signal));
        } finally {
            clearTimeout(timer);
            this.#ended.signal.removeEventListener("abort", giveUp);
        }
    }
}
