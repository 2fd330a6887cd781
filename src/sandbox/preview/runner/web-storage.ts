/** localStorage and sessionStorage of the guest's ports. Like their cookies, both last as long as the page. */
import { STORAGE_QUOTA } from "./limits";
import type { Start, StorageArea, StorageChanges } from "./protocol";

/** Areas that are kept; the one that was written longest ago is dropped first. */
const MOST_AREAS = 16;

/** Keys and values within the quota. */
export class StorageMap {
    readonly #items = new Map<string, string>();
    #size = 0;

    get items(): ReadonlyMap<string, string> {
        return this.#items;
    }

    /** null removes the key. False if the quota would be exceeded; nothing has changed then. */
    set(key: string, value: string | null): boolean {
        const sizeOf = (text: string | null | undefined) => (typeof text === "string" ? key.length + text.length : 0);
        const size = this.#size - sizeOf(this.#items.get(key)) + sizeOf(value);
        if (size > STORAGE_QUOTA) return false;
        this.#size = size;
        if (value === null) this.#items.delete(key);
        else this.#items.set(key, value);
        return true;
    }

    clear(): void {
        this.#items.clear();
        this.#size = 0;
    }
}

export class WebStorage {
    readonly #areas = new Map<`${StorageArea} ${number}`, StorageMap>();

    of(port: number): Start["storage"] {
        const items = (area: StorageArea) => [...(this.#areas.get(`${area} ${port}`)?.items ?? [])];
        return { local: items("local"), session: items("session") };
    }

    apply(port: number, { area, cleared, changes }: StorageChanges): void {
        const name = `${area} ${port}` as const;
        const map = this.#areas.get(name) ?? new StorageMap();
        this.#areas.delete(name);
        this.#areas.set(name, map);
        if (this.#areas.size > MOST_AREAS) this.#areas.delete(this.#areas.keys().next().value!);
        if (cleared) map.clear();
        // The changes come merged, so the room that one of them needs may be freed by a later one.
        for (const [key, value] of changes.filter(([key, value]) => !map.set(key, value))) map.set(key, value);
    }
}
