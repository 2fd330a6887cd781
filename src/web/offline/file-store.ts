/**
 * Downloaded files in Cache Storage, shared by the page and the service worker. They are stored by content, so two versions
 * of a site lie side by side, and writing one record switches between them.
 */
import type { Bytes } from "../../shared/bytes/bytes";
import { inParallel } from "../../shared/async/parallel";
import { storageName } from "../../shared/browser/site";
import { isImmutable, urlOf } from "./paths";
import { recordsCache, shellCache } from "./cache-names";
import type { PlannedFile } from "./plan";

/** Chromium refuses to list a cache with too many entries, and a disk has thousands of chunks. */
const SHARDS = ["files", ...Array.from("0123456789abcdef", digit => `disk-${digit}`)];

const shardOf = (key: string): string => {
    const digit = /\/vm\/disk\/([0-9a-f])[0-9a-f]\/[^/]+$/.exec(key)?.[1];
    return digit === undefined ? "files" : `disk-${digit}`;
};

/** They describe the transfer, not the content. */
const TRANSFER_HEADERS = ["Content-Encoding", "Transfer-Encoding", "Vary", "Accept-Ranges"];

export class FileStore {
    readonly #opened = new Map<string, Promise<Cache>>();

    /** `site`: its address, ending in "/". */
    constructor(
        private readonly storage: CacheStorage,
        private readonly site: URL,
    ) {}

    /** An immutable file keeps its address: only then does Chromium store compiled WebAssembly with it. */
    keyOf({ path, sha256, split }: PlannedFile): string {
        return urlOf(this.site, isImmutable(path) && !split ? path : `sha256/${sha256}`);
    }

    get(key: string): Promise<Response | undefined> {
        return this.storage.match(key, { cacheName: this.#name(shardOf(key)) });
    }

    /** `sent`: the server's headers, of which the security policies must hold offline too. */
    async put(file: PlannedFile, content: Bytes, sent: Headers): Promise<void> {
        const headers = new Headers(sent);
        for (const name of TRANSFER_HEADERS) headers.delete(name);
        headers.set("Content-Length", String(content.byteLength));
        const key = this.keyOf(file);
        await (await this.#open(shardOf(key))).put(key, new Response(content, { headers }));
    }

    async keys(): Promise<Set<string>> {
        this.#opened.clear(); // another tab may have deleted the caches since
        const lists = await Promise.all(SHARDS.map(async shard => (await this.#open(shard)).keys()));
        return new Set(lists.flat().map(({ url }) => url));
    }

    async keepOnly(files: readonly PlannedFile[]): Promise<void> {
        const needed = new Set(files.map(file => this.keyOf(file)));
        const unused = [...(await this.keys())].filter(key => !needed.has(key));
        await inParallel(16, unused, async key => (await this.#open(shardOf(key))).delete(key));
    }

    /** Deletes everything of offline use: files, scripts and, last, the records. */
    async clear(): Promise<void> {
        // a deleted cache takes up its space for as long as any page has it open
        await this.keepOnly([]);
        this.#opened.clear();
        const { pathname } = this.site;
        for (const name of [...SHARDS.map(shard => this.#name(shard)), shellCache(pathname), recordsCache(pathname)])
            await this.storage.delete(name);
    }

    #name(shard: string): string {
        return storageName(`drydock-offline-${shard}`, this.site.pathname);
    }

    #open(shard: string): Promise<Cache> {
        const cache = this.#opened.get(shard) ?? this.storage.open(this.#name(shard));
        this.#opened.set(shard, cache);
        return cache;
    }
}
