/** A lock for all tabs and workers of this site. The browser frees it when its holder is closed or crashes. */
import type { DBSchema } from "idb";
import { briefDatabase } from "./brief-database";
import type { Exclusively } from "../async/exclusively";
import { secureContext } from "./secure-context";
import { storageName } from "./site";

/** For short work: without Web Locks, the holder keeps the browser's database busy. */
export function browserLock(name: string): Exclusively {
    return async work => {
        const { locks } = secureContext;
        return locks ? await locks.request(storageName(name), work) : inTransaction(name, work);
    };
}

interface Schema extends DBSchema {
    nothing: { key: string; value: never };
}

/** IndexedDB runs one writing transaction on a store at a time, and ends it only when it has no request left. */
function inTransaction<T>(name: string, work: () => Promise<T>): Promise<T> {
    const use = briefDatabase<Schema>(`${name}-lock`, 1, created => created.createObjectStore("nothing"));
    return use(async database => {
        const { store, done } = database.transaction("nothing", "readwrite");
        done.catch(() => undefined); // the open request fails too, and reports it
        await store.count();
        const result = work();
        const ended = new AbortController();
        void Promise.allSettled([result]).then(() => ended.abort());
        while (!ended.signal.aborted) await store.count();
        return result;
    });
}
