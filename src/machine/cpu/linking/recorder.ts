/** Gathers what the quick tier has counted, with the content of the pages that it counted in. */
import { PAGE_BYTES } from "../layout";
import type { Counts } from "./counters";
import { FIRST_NAMED, identityOf, type PageName } from "./page-names";

/** Its targets have the identities of their pages' names. It can be cloned for another thread. */
export interface RecordedPage extends Counts {
    name: PageName;
    bytes: Uint8Array;
    /** A module knew the page, so these counts are of code that the module lacks. */
    wasLinked: boolean;
}

/** A page whose content changes more often than this is a compiler's output, and will not be seen again. */
const VERSION_LIMIT = 4;

/** Of pages that are no longer in use. Each takes about 8 KB. */
const FINISHED_LIMIT = 8192;

const noCounts = (): Counts => ({ runs: [], arrivals: [], targets: [] });

/** The contents that a page has had while it had regions. */
export class PageHistory {
    /** Those before the last have their final counts. The last has those of the regions that have been dropped. */
    #versions: RecordedPage[] | undefined = [];

    /** Undefined before the first, and once there have been too many. */
    get latest(): RecordedPage | undefined {
        return this.#versions?.at(-1);
    }

    /** Whether the page is still followed, and `bytes` are not its latest content. */
    differs(bytes: Uint8Array): boolean {
        const known = this.latest?.bytes;
        if (!known) return this.#versions !== undefined;
        const [one, other] = [known, bytes].map(all => new Int32Array(all.buffer, all.byteOffset, PAGE_BYTES / 4));
        for (let at = 0; at < PAGE_BYTES / 4; at++) if (one![at] !== other![at]) return true;
        return false;
    }

    /** `addLive` adds the counts of the page's present regions, which hold for both contents. */
    change({ name, bytes, wasLinked }: Omit<RecordedPage, keyof Counts>, addLive: (counts: Counts) => void): void {
        if (this.latest) addLive(this.latest);
        if (this.#versions?.length === VERSION_LIMIT) this.#versions = undefined;
        this.#versions?.push({ name, bytes: bytes.slice(), wasLinked, ...noCounts() });
    }

    /** With the counts so far. */
    read(addLive: (counts: Counts) => void): RecordedPage[] {
        const { latest } = this;
        if (!latest) return [];
        const live = noCounts();
        addLive(live);
        return [...this.#versions!, { ...latest, ...live }];
    }
}

export class Recorder {
    #finished: RecordedPage[] = [];
    /** By serial number, the identity of the latest name. */
    readonly #named = new Map<number, number>();

    name(identity: number, name: PageName): void {
        if (identity < FIRST_NAMED) this.#named.set(identity, identityOf(name));
        // the oldest are long gone, with all that led to them
        if (this.#named.size > 4 * FINISHED_LIMIT) this.#named.delete(this.#named.keys().next().value!);
    }

    finish(pages: readonly RecordedPage[]): void {
        this.#finished.push(...pages);
        if (this.#finished.length > FINISHED_LIMIT) this.#finished = this.#finished.slice(-FINISHED_LIMIT / 2);
    }

    /** The pages that have finished since the last call, and `live`. */
    take(live: readonly RecordedPage[]): RecordedPage[] {
        return [...this.#finished.splice(0), ...live].map(page => ({
            ...page,
            targets: page.targets.flatMap(target => {
                const offset = target.to % PAGE_BYTES;
                const identity = target.to >= FIRST_NAMED ? target.to - offset : this.#named.get(target.to - offset);
                return identity === undefined ? [] : { ...target, to: identity + offset };
            }),
        }));
    }
}
