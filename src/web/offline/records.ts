/** What the student wants offline and what is there. The records lie beside the files, so the browser evicts both or neither. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { recordsCache } from "./cache-names";
import { urlOf } from "./paths";
import { planSchema } from "./plan";

const FORMAT = 1;

const schemas = {
    wanted: v.object({
        lessons: v.array(v.string()),
        /** The app is installed, so its start page is stored even without a lesson. */
        app: v.boolean(),
        paused: v.boolean(),
    }),
    /** Stored whole. The service worker answers from it when the server does not. */
    ready: planSchema,
    /** Being downloaded. */
    next: planSchema,
};

type Name = keyof typeof schemas;
type Value<N extends Name> = v.InferOutput<(typeof schemas)[N]>;
export type Wanted = Value<"wanted">;

const envelope = v.object({ format: v.number(), value: v.unknown() });

export class Records {
    constructor(
        private readonly storage: CacheStorage,
        private readonly site: URL,
    ) {}

    /** undefined if there is none, or a damaged one: the next download writes it again. Rejects with "offline.newer". */
    async read<N extends Name>(name: N): Promise<Value<N> | undefined> {
        const response = await this.storage.match(this.#key(name), { cacheName: recordsCache(this.site.pathname) });
        if (!response) return undefined;
        const stored = v.safeParse(envelope, await response.json().catch(() => undefined));
        if (stored.success && stored.output.format > FORMAT)
            throw new DrydockError(
                "offline.newer",
                msg("A newer version of Drydock saved your downloads."),
                msg("Reload the page to get the newer version. The downloads stay as they are."),
            );
        const value = stored.success ? v.safeParse(schemas[name], stored.output.value) : undefined;
        if (value?.success) return value.output as Value<N>;
        console.warn(`The record "${name}" of the downloads is damaged.`);
        return undefined;
    }

    /** Atomic. undefined removes the record. */
    async write<N extends Name>(name: N, value: Value<N> | undefined): Promise<void> {
        const cache = await this.storage.open(recordsCache(this.site.pathname));
        if (value === undefined) await cache.delete(this.#key(name));
        else await cache.put(this.#key(name), new Response(JSON.stringify({ format: FORMAT, value })));
    }

    #key(name: Name): string {
        return urlOf(this.site, `offline/${name}.json`);
    }
}
