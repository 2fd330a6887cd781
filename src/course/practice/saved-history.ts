/** The practice history in the browser. It has a database of its own, so releases without practice can still open theirs. */
import type { DBSchema, IDBPDatabase } from "idb";
import * as v from "valibot";
import { msg } from "../../shared/i18n/message";
import { briefDatabase, isNewerDatabase } from "../../shared/browser/brief-database";
import { profileName } from "../../shared/browser/profile";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { entrySchema, HISTORY_LIMIT, mergeHistory, newEntry, type Attempt, type PracticeEntry } from "./history";

/** Its methods reject with "practice.no-storage", "practice.full" or "storage.newer", and then change nothing. */
export interface HistoryStore {
    /** Oldest first. */
    all(): Promise<PracticeEntry[]>;
    /** Records an attempt that has just ended. */
    add(attempt: Attempt): Promise<PracticeEntry>;
    /** Adds entries from elsewhere. Resolves to how many were new. */
    merge(entries: readonly PracticeEntry[]): Promise<number>;
    /** Calls `listener` after this or another tab has added entries. Returns its stop. */
    listen(listener: () => void): () => void;
}

interface Schema extends DBSchema {
    /** By the entry's id. A row that is damaged or newer is skipped, and stays where it is. */
    entries: { key: string; value: unknown };
}

const NAME = "drydock-practice";

/** `profile`: the page's own if left out. */
export function savedHistory(profile?: string): HistoryStore {
    const open = briefDatabase<Schema>(NAME, 1, created => void created.createObjectStore("entries"), profile);
    const use = <T>(work: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> =>
        open(work).catch((thrown: unknown) => Promise.reject(named(thrown)));
    const channel = (): BroadcastChannel => new BroadcastChannel(profileName(NAME, profile));

    async function merge(entries: readonly PracticeEntry[]): Promise<number> {
        const count = await use(database => mergeInto(database, v.parse(v.array(entrySchema), entries)));
        if (count > 0) {
            const tabs = channel();
            tabs.postMessage(null);
            tabs.close();
        }
        return count;
    }

    return {
        all: () => use(async database => mergeHistory(readable(await database.getAll("entries")))),
        async add(attempt) {
            const entry = newEntry(attempt);
            await merge([entry]);
            return entry;
        },
        merge,
        listen(listener) {
            const tabs = channel();
            tabs.addEventListener("message", () => listener());
            return () => tabs.close();
        },
    };
}

const readable = (rows: readonly unknown[]): PracticeEntry[] => rows.filter(row => v.is(entrySchema, row));

/** In one transaction, so that two tabs cannot undo each other's additions. */
async function mergeInto(database: IDBPDatabase<Schema>, entries: readonly PracticeEntry[]): Promise<number> {
    const { store, done } = database.transaction("entries", "readwrite");
    const before = readable(await store.getAll());
    const after = mergeHistory(before, entries);
    if (after.length > HISTORY_LIMIT) throw full();
    const [had, has] = [new Set(before), new Set(after)];
    const added = after.filter(entry => !had.has(entry));
    await Promise.all([
        ...added.map(entry => store.put(entry, entry.id)),
        ...before.filter(entry => !has.has(entry)).map(({ id }) => store.delete(id)),
        done,
    ]);
    return added.length;
}

const full = (): DrydockError =>
    new DrydockError(
        "practice.full",
        msg("Your practice history has reached its limit of {limit, number} attempts.", { limit: HISTORY_LIMIT }),
        msg("You can still practise, and the history stays as it is."),
    );

const named = (thrown: unknown): DrydockError =>
    isNewerDatabase(thrown)
        ? new DrydockError(
              "storage.newer",
              msg("A newer version of Drydock saved your practice history, and this version cannot read it."),
              msg("Reload the page to get the newer version. The history stays as it is."),
              { cause: thrown },
          )
        : asDrydockError(
              thrown,
              "practice.no-storage",
              msg("The browser could not read or save your practice history."),
              msg("Allow this site to store data, and check that the disk has free space."),
          );
