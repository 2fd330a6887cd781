/**
 * Prefetched files whose names have no hash. The HTTP cache gives those out only after asking the server, so the page holds
 * them itself, as blobs, which browsers store outside the script's heap.
 */
import { within } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import type { Bundle } from "../../../sandbox/internet/internet";

/** Bytes. */
const LIMIT = 64e6;

/** Milliseconds to wait for a newer index: a dead Wi-Fi never refuses a connection. */
const PATIENCE = 4_000;

/** Milliseconds for which the server is then not asked: one `pip install` reads an index dozens of times. */
const SILENT_FOR = 20_000;

/** These change when the server builds a pack. A package has its version in its name. */
const isIndex = (path: string): boolean => /\.json$|\/dists\//.test(path);

/** Paths are below the site. */
export class HeldFiles {
    readonly #files = new Map<string, Blob>();
    #silentUntil = 0;

    hasRoomFor(bytes: number): boolean {
        return [...this.#files.values()].reduce((sum, { size }) => sum + size, bytes) <= LIMIT;
    }

    hold(path: string, content: Blob): void {
        this.#files.set(path, content);
    }

    /** Whether fetching it again would gain nothing. */
    isFinal(path: string): boolean {
        return this.#files.has(path) && !isIndex(path);
    }

    keepOnly(paths: readonly string[]): void {
        for (const path of this.#files.keys()) if (!paths.includes(path)) this.#files.delete(path);
    }

    /** `bundle`, which is at `folder` of the site, with the held files for when the server is away. */
    backing(bundle: Bundle, folder: string): Bundle {
        return {
            open: async (path, signal) => {
                const held = this.#files.get(folder + path);
                if (!held) return bundle.open(path, signal);
                const request = new AbortController();
                const either = AbortSignal.any([request.signal, ...(signal ? [signal] : [])]);
                try {
                    if (isIndex(path) && performance.now() >= this.#silentUntil)
                        return await within(bundle.open(path, either), PATIENCE, path);
                } catch (thrown) {
                    request.abort();
                    if (!(thrown instanceof DrydockError) || thrown.code === "internet.missing") throw thrown;
                    if (thrown.code === "base.timeout") this.#silentUntil = performance.now() + SILENT_FOR;
                }
                return { bytes: held.size, body: held.stream() };
            },
        };
    }
}
