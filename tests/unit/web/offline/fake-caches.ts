/** Cache Storage in memory, with a quota. */
export class FakeCaches {
    /** Bytes. */
    quota = Number.POSITIVE_INFINITY;
    readonly #caches = new Map<string, Map<string, { body: ArrayBuffer; headers: Headers }>>();

    get used(): number {
        const entries = [...this.#caches.values()].flatMap(cache => [...cache.values()]);
        return entries.reduce((sum, { body }) => sum + body.byteLength, 0);
    }

    get names(): string[] {
        return [...this.#caches.keys()];
    }

    readonly storage = {
        open: async (name: string) => {
            const cache = this.#caches.get(name) ?? new Map<string, { body: ArrayBuffer; headers: Headers }>();
            this.#caches.set(name, cache);
            return {
                put: async (url: string, response: Response) => {
                    const body = await response.arrayBuffer();
                    if (this.used + body.byteLength > this.quota) throw new DOMException("full", "QuotaExceededError");
                    cache.set(url, { body, headers: response.headers });
                },
                delete: async (url: string) => cache.delete(url),
                keys: async () => [...cache.keys()].map(url => ({ url })),
            };
        },
        match: async (url: string, { cacheName }: { cacheName: string }) => {
            const found = this.#caches.get(cacheName)?.get(url);
            return found && new Response(found.body, { headers: found.headers });
        },
        delete: async (name: string) => this.#caches.delete(name),
    } as unknown as CacheStorage;
}
