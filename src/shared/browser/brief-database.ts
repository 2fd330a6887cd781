import { openDB, type DBSchema, type IDBPDatabase, type OpenDBCallbacks } from "idb";
import { profileName } from "./profile";

/** Whether a database refused to open because a newer release has raised its version. */
export const isNewerDatabase = (thrown: unknown): boolean =>
    thrown instanceof DOMException && thrown.name === "VersionError";

/**
 * A database that is open only while it is used, so that it never stands in another tab's way. Nothing is opened before
 * the first use. It belongs to the page's profile, or to `profile`.
 */
export function briefDatabase<Schema extends DBSchema>(
    name: string,
    version: number,
    upgrade: NonNullable<OpenDBCallbacks<Schema>["upgrade"]>,
    profile?: string,
): <T>(work: (database: IDBPDatabase<Schema>) => Promise<T>) => Promise<T> {
    return async work => {
        const database = await openDB<Schema>(profileName(name, profile), version, { upgrade });
        try {
            return await work(database);
        } finally {
            database.close();
        }
    };
}
