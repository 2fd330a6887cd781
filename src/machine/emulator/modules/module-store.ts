/** The modules that this browser has linked, for its next visits. They are the first to go when space is short. */
import { secureContext } from "../../../shared/browser/secure-context";
import { storageName } from "../../../shared/browser/site";
import { toHex, type Bytes } from "../../../shared/bytes/bytes";
import type { ModuleSummary } from "../../cpu/linking/summary";
import { CPU_VERSION } from "../../cpu/linking/version";
import { sha256 } from "../../image/digest";

const CACHE = storageName("drydock-modules");

const [BYTE_LIMIT, COUNT_LIMIT] = [160e6, 128];

/** Left for checkpoints, the VM's disk and the student's files. */
const RESERVED_BYTES = 512e6;

export interface StoredModule extends ModuleSummary {
    /** Its SHA-256. */
    id: string;
}

/** The cache's key holds all but the content, so listing the modules reads none of them. */
const keyOf = ({ id, bytes, triggers }: StoredModule): string =>
    `${location.origin}/${CPU_VERSION}/${id}/${bytes}/${triggers.join()}`;

function describe({ url }: Request): StoredModule | undefined {
    const [, version, id, bytes, triggers] = new URL(url).pathname.split("/");
    if (version !== CPU_VERSION) return undefined;
    return { id: id!, bytes: Number(bytes), triggers: triggers!.split(",") };
}

const openCache = async (): Promise<Cache | undefined> => secureContext.cacheStorage?.open(CACHE);

/** Deletes them all if little space is free. Resolves to whether there is enough. Never rejects. */
export async function giveWay(): Promise<boolean> {
    try {
        const { quota = 0, usage = 0 } = (await secureContext.storageEstimate?.()) ?? {};
        if (quota - usage >= RESERVED_BYTES) return true;
        await secureContext.cacheStorage?.delete(CACHE);
    } catch {
        // a private window stores nothing
    }
    return false;
}

/** Also deletes those of other versions, and the least recently used beyond the limits. */
export async function listModules(): Promise<StoredModule[]> {
    const cache = (await giveWay()) ? await openCache() : undefined;
    const kept: StoredModule[] = [];
    let bytes = 0;
    for (const request of [...((await cache?.keys()) ?? [])].reverse()) {
        const module = describe(request);
        if (module && kept.length < COUNT_LIMIT && (bytes += module.bytes) <= BYTE_LIMIT) kept.push(module);
        else await cache!.delete(request);
    }
    return kept;
}

export async function storeModule(module: StoredModule, content: Bytes): Promise<void> {
    if (!(await giveWay())) return;
    await (await openCache())?.put(keyOf(module), new Response(content));
    await listModules();
}

/** Rejects if it is gone or damaged. */
export async function readModule(module: StoredModule): Promise<Bytes> {
    const [cache, key] = [await openCache(), keyOf(module)];
    const content = new Uint8Array((await (await cache?.match(key))?.arrayBuffer()) ?? new ArrayBuffer(0));
    if (toHex(await sha256(content)) !== module.id) {
        await cache?.delete(key);
        throw new Error("it is no longer stored");
    }
    // a cache lists its keys in the order of their last write
    cache!.put(key, new Response(content)).catch(() => undefined);
    return content;
}
