/** localStorage and sessionStorage, which an opaque origin lacks. Reads use a copy; changes go to the page. */
import type { StorageArea } from "../protocol";
import { StorageMap } from "../web-storage";
import { given, override, post } from "./context";

const flushes: (() => void)[] = [];

/** Sends the changes now, so that they arrive before a navigation does. */
export const flushStorage = (): void => flushes.forEach(flush => flush());

export function installStorage(): void {
    for (const area of ["local", "session"] as const) {
        const storage = createStorage(area);
        override(window, `${area}Storage`, () => storage);
    }
}

function createStorage(area: StorageArea): Storage {
    const map = new StorageMap();
    for (const [key, value] of given.storage[area]) map.set(key, value);
    // A loop that writes thousands of keys makes one message.
    const changes = new Map<string, string | null>();
    let cleared = false;
    const flush = () => {
        if (cleared || changes.size > 0) post({ kind: "storage", area, cleared, changes: [...changes] });
        changes.clear();
        cleared = false;
    };
    flushes.push(flush);
    const change = (key: string, value: string | null): true => {
        if (!map.set(key, value)) throw new DOMException(`Setting '${key}' exceeds the quota.`, "QuotaExceededError");
        if (changes.size === 0) queueMicrotask(flush);
        changes.set(key, value);
        return true;
    };
    const methods = {
        get length() {
            return map.items.size;
        },
        key: (index: number) => [...map.items.keys()][index] ?? null,
        getItem: (key: unknown) => map.items.get(String(key)) ?? null,
        setItem: (key: unknown, value: unknown) => void change(String(key), String(value)),
        removeItem: (key: unknown) => void change(String(key), null),
        clear() {
            map.clear();
            changes.clear();
            cleared = true;
            queueMicrotask(flush);
        },
    };
    const item = (key: string | symbol) => (typeof key === "string" ? map.items.get(key) : undefined);
    // Items are properties too: `localStorage.count = 1`.
    return new Proxy(Object.create(Object.setPrototypeOf(methods, Storage.prototype)) as Storage, {
        get: (target, key) => (key in target ? Reflect.get(target, key) : item(key)),
        set: (_, key, value) => change(String(key), String(value)),
        has: (target, key) => key in target || item(key) !== undefined,
        deleteProperty: (_, key) => change(String(key), null),
        ownKeys: () => [...map.items.keys()],
        getOwnPropertyDescriptor: (_, key) =>
            item(key) === undefined
                ? undefined
                : { value: item(key), configurable: true, enumerable: true, writable: true },
    });
}
