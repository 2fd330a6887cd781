/** The browser's databases as JSON, and back: fixtures hold what a release's own code has stored. */
import { openDB, type IDBPDatabase } from "idb";
import { fromBase64, toBase64 } from "../../../src/shared/bytes/bytes";

interface StoreDump {
    keyPath: string | string[] | null;
    autoIncrement: boolean;
    indexes: Record<string, string | string[]>;
    rows: [key: IDBValidKey, value: unknown][];
}

export interface BrowserDump {
    databases: Record<string, { version: number; stores: Record<string, StoreDump> }>;
    localStorage: Record<string, string>;
}

async function dumpStore(database: IDBPDatabase, name: string): Promise<StoreDump> {
    const { store } = database.transaction(name);
    const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll() as Promise<unknown[]>]);
    return {
        keyPath: store.keyPath,
        autoIncrement: store.autoIncrement,
        indexes: Object.fromEntries([...store.indexNames].map(index => [index, store.index(index).keyPath])),
        rows: keys.map((key, at) => [key, values[at]]),
    };
}

export async function dumpDatabases(): Promise<BrowserDump["databases"]> {
    const dump: BrowserDump["databases"] = {};
    for (const { name } of await indexedDB.databases()) {
        const database = await openDB(name!);
        const stores: Record<string, StoreDump> = {};
        for (const store of database.objectStoreNames) stores[store] = await dumpStore(database, store);
        dump[name!] = { version: database.version, stores };
        database.close();
    }
    return dump;
}

export async function restoreDatabases(dump: BrowserDump["databases"]): Promise<void> {
    for (const [name, { version, stores }] of Object.entries(dump)) {
        const database = await openDB(name, version, {
            upgrade(created) {
                for (const [storeName, { keyPath, autoIncrement, indexes, rows }] of Object.entries(stores)) {
                    const store = created.createObjectStore(storeName, { keyPath, autoIncrement });
                    for (const [index, path] of Object.entries(indexes)) store.createIndex(index, path);
                    for (const [key, value] of rows) void store.put(value, keyPath === null ? key : undefined);
                }
            },
        });
        database.close();
    }
}

export const toJson = (dump: BrowserDump): string =>
    JSON.stringify(dump, (_key, value: unknown) => {
        if (value instanceof Uint8Array) return { $bytes: toBase64(value) };
        return value instanceof ArrayBuffer ? { $buffer: toBase64(new Uint8Array(value)) } : value;
    });

export const fromJson = (text: string): BrowserDump =>
    JSON.parse(text, (_key, value: { $bytes?: string; $buffer?: string } | null) => {
        const base64 = value?.$bytes ?? value?.$buffer;
        if (base64 === undefined) return value;
        const bytes = fromBase64(base64);
        return value?.$bytes === undefined ? bytes.buffer : bytes;
    }) as BrowserDump;
