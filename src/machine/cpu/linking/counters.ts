/** Regions of the quick tier count their runs and note where their transfers go, which is all that the linker needs. */
import type { MemoryViews } from "../host";
import { COUNTERS, COUNTERS_BYTES, PAGE_SHIFT } from "../layout";
import type { Probes } from "../translator/tier";
import { statePart } from "../state-area";
import { cell, pin, when } from "../wasm/statements";
import { select, type Value } from "../wasm/value";

const { scratch } = statePart("counters");

/** The address of the site whose transfer the dispatcher is about to follow, or zero. */
export const pendingSite = scratch(4);

/** A site has the leading target in 8 bytes, and then its lead. */
const [SITE_BYTES, VOTES] = [12, 8];

/** Counters are handed out in chunks of this size, so that a region can give its own back. */
const CHUNK_BYTES = 64;

/** Boyer and Moore's majority vote. `target`: a page's identity plus an offset. */
export function voteForTarget(target: Value): void {
    when(pendingSite, () => {
        const [site, own] = [pin(pendingSite), pin(target)];
        const [leader, votes] = [cell(8, site), cell(4, site, VOTES)];
        leader.set(select(votes, leader, own));
        votes.set(votes.add(select(leader.eq(own), 1, -1)));
        pendingSite.set(0);
    });
}

/** A place in a page that a transfer went to, by `votes` more often than to all others together. */
export interface Target {
    /** For an indirect transfer, its own offset. For a relative one, how many pages it goes forward. */
    from: number;
    isRelative: boolean;
    /** The identity of the page, plus the offset. */
    to: number;
    votes: number;
}

/** What has been counted in a page. An offset may occur several times, and its counts then add up. */
export interface Counts {
    /** In pairs: an instruction's offset, and how often it ran. */
    runs: number[];
    /** The same for how often it was reached in another way than by a relative jump within the page. */
    arrivals: number[];
    targets: Target[];
}

const enum Kind {
    Runs,
    Arrivals,
    Departures,
    Relative,
    Indirect,
}

export class CounterPool {
    readonly #free: number[] = [];
    #end = COUNTERS;

    constructor(readonly memory: MemoryViews) {}

    /** Zeroed. Undefined if there is none left. */
    take(): number | undefined {
        const chunk = this.#free.pop();
        if (chunk !== undefined) this.memory.bytes.fill(0, chunk, chunk + CHUNK_BYTES);
        else if (this.#end < COUNTERS + COUNTERS_BYTES) return (this.#end += CHUNK_BYTES) - CHUNK_BYTES;
        return chunk;
    }

    giveBack(chunks: readonly number[]): void {
        this.#free.push(...chunks);
    }
}

/** One region's. Without space in the pool, it counts less. */
export class RegionCounters implements Probes {
    /** In threes: the kind, an offset or a number of pages, and the address of the counter or site. */
    readonly #slots: number[] = [];
    readonly #chunks: number[] = [];
    #used = CHUNK_BYTES;
    #block: number | undefined;

    constructor(private readonly pool: CounterPool) {}

    arrive(offset: number): void {
        this.#count(Kind.Arrivals, offset);
    }

    run(offset: number, startsBlock: boolean): void {
        if (startsBlock) this.#block = this.#count(Kind.Runs, offset);
        else if (this.#block !== undefined) this.#slots.push(Kind.Runs, offset, this.#block);
    }

    leave(offset: number): void {
        this.#count(Kind.Departures, offset);
    }

    crossTo(offset: number): void {
        pendingSite.set(this.#allocate(Kind.Relative, Math.floor(offset / 2 ** PAGE_SHIFT), SITE_BYTES) ?? 0);
    }

    jumpFrom(offset: number): void {
        pendingSite.set(this.#allocate(Kind.Indirect, offset, SITE_BYTES) ?? 0);
    }

    addTo({ runs, arrivals, targets }: Counts): void {
        const [{ view }, slots] = [this.pool.memory, this.#slots];
        for (let at = 0; at < slots.length; at += 3) {
            const [kind, from, address]: [Kind, number, number] = [slots[at]!, slots[at + 1]!, slots[at + 2]!];
            const count = view.getUint32(kind < Kind.Relative ? address : address + VOTES, true);
            if (count === 0) continue;
            if (kind === Kind.Runs) runs.push(from, count);
            else if (kind < Kind.Relative) arrivals.push(from, kind === Kind.Arrivals ? count : -count);
            else {
                const to = Number(view.getBigUint64(address, true));
                targets.push({ from, isRelative: kind === Kind.Relative, to, votes: count });
            }
        }
    }

    /** The instructions that the region has run. */
    get total(): number {
        const [{ words }, slots] = [this.pool.memory, this.#slots];
        let sum = 0;
        for (let at = 0; at < slots.length; at += 3)
            if (slots[at] === Kind.Runs) sum += words[slots[at + 2]! / 4]! >>> 0;
        return sum;
    }

    release(): void {
        this.pool.giveBack(this.#chunks);
    }

    #count(kind: Kind, offset: number): number | undefined {
        const address = this.#allocate(kind, offset, 4);
        if (address !== undefined) cell(4, address).set(cell(4, address).add(1));
        return address;
    }

    #allocate(kind: Kind, from: number, bytes: number): number | undefined {
        if (this.#used + bytes > CHUNK_BYTES) {
            const chunk = this.pool.take();
            if (chunk === undefined) return undefined;
            this.#chunks.push(chunk);
            this.#used = 0;
        }
        const address = this.#chunks.at(-1)! + this.#used;
        this.#used += bytes;
        this.#slots.push(kind, from, address);
        return address;
    }
}
