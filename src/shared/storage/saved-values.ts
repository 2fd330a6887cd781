/**
 * Small values in localStorage, parsed when they are read. Where the browser blocks it, they last as long as the page.
 */
import { DrydockError } from "../errors";
import { msg } from "../i18n/message";
import { FORMAT_KEY, LOCAL_FORMAT, localKey } from "./local-format";

/** The part of `Storage` that is used here. */
export interface TextStorage {
    getItem(key: string): string | null;
    setItem(key: string, text: string): void;
    removeItem(key: string): void;
}

export class KeptValues {
    #storage: TextStorage | undefined;
    readonly #memory = new Map<string, string>();
    /** Keys of damaged values that could not be set aside, and so must not be overwritten. */
    readonly #stuck = new Set<string>();

    /**
     * `open` may throw, as reading `localStorage` does where a site's data is blocked. `onDamage` is called for each
     * damaged value ("storage.value-damaged") while `read` runs, and at the first visit to values in another format
     * ("storage.values-newer").
     */
    constructor(
        open: () => TextStorage | undefined,
        private readonly onDamage: (error: DrydockError) => void = () => undefined,
    ) {
        try {
            this.#storage = open();
            if (this.#storage) this.#markFormat(this.#storage);
        } catch (thrown) {
            console.warn("The browser gives this page no localStorage.", thrown);
        }
    }

    #markFormat(storage: TextStorage): void {
        const key = localKey(storage, FORMAT_KEY);
        if (storage.getItem(key) !== null) return;
        if (key !== FORMAT_KEY) this.onDamage(newerValues());
        this.write(FORMAT_KEY, LOCAL_FORMAT);
    }

    /**
     * Parses the text kept under `key`; undefined if there is none. A text that makes `parse` throw is set aside.
     * `what` names the value in the error's cause.
     */
    read<T>(key: string, what: string, parse: (text: string) => T): T | undefined {
        const text = this.#get(key);
        if (text === undefined) return undefined;
        try {
            return parse(text);
        } catch (thrown) {
            if (this.#store(`${key}.damaged-${new Date().toISOString()}`, text)) this.#remove(key);
            else this.#stuck.add(key);
            this.#memory.delete(key);
            this.onDamage(
                new DrydockError(
                    "storage.value-damaged",
                    msg("A saved value could not be read ({key}).", { key }),
                    msg("Drydock starts afresh. The damaged data is set aside in this browser, not deleted."),
                    { cause: new Error(`the saved ${what}`, { cause: thrown }) },
                ),
            );
            return undefined;
        }
    }

    write(key: string, text: string): void {
        this.tryWrite(key, text);
    }

    /** False if the value lasts only as long as the page. */
    tryWrite(key: string, text: string): boolean {
        this.#memory.set(key, text);
        return !this.#stuck.has(key) && this.#store(key, text) && this.#storage !== undefined;
    }

    remove(key: string): void {
        this.#memory.delete(key);
        if (!this.#stuck.has(key)) this.#remove(key);
    }

    /** False if the browser refuses. */
    #store(key: string, text: string): boolean {
        try {
            this.#storage?.setItem(localKey(this.#storage, key), text);
            return true;
        } catch (thrown) {
            console.warn(`The browser does not keep ${key}; it lasts as long as the page.`, thrown);
            return false;
        }
    }

    #get(key: string): string | undefined {
        if (this.#stuck.has(key)) return this.#memory.get(key);
        try {
            return this.#memory.get(key) ?? this.#storage?.getItem(localKey(this.#storage, key)) ?? undefined;
        } catch (thrown) {
            console.warn(`The browser does not give ${key}.`, thrown);
            return undefined;
        }
    }

    #remove(key: string): void {
        try {
            this.#storage?.removeItem(localKey(this.#storage, key));
        } catch (thrown) {
            console.warn(`The browser does not remove ${key}.`, thrown);
        }
    }
}

const newerValues = () =>
    new DrydockError(
        "storage.values-newer",
        msg("A newer version of Drydock saved your settings, and this version cannot read them."),
        msg("This version starts with the default settings. The newer ones stay in this browser."),
    );
