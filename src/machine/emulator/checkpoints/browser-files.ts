/** The browser's private files, or its database where it has none (no TLS, some private windows, older browsers). */
import type { DBSchema, IDBPDatabase } from "idb";
import { briefDatabase } from "../../../shared/browser/brief-database";
import { browserLock } from "../../../shared/browser/browser-lock";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { Exclusively } from "../../../shared/async/exclusively";
import { profileName } from "../../../shared/browser/profile";
import { secureContext } from "../../../shared/browser/secure-context";
import type { PointFiles } from "./checkpoint-files";

/**
 * Records and state files carry their own versions. A record must name every file that it needs, so that earlier code
 * leaves those alone; a format that cannot do so needs another folder and database.
 */
const FOLDER = profileName("points-1");
const DATABASE = "drydock-points-1";
const LOCK = "drydock-points";

/** Rejects where the browser stores nothing. */
export async function openBrowserFiles(): Promise<PointFiles> {
    try {
        if (secureContext.privateFiles && "createWritable" in FileSystemFileHandle.prototype)
            return new PrivateFiles(
                await (await secureContext.privateFiles()).getDirectoryHandle(FOLDER, { create: true }),
                browserLock(LOCK),
            );
    } catch (thrown) {
        console.warn("The browser has no private files here; points go to its database.", thrown);
    }
    return openDatabaseFiles();
}

export class PrivateFiles implements PointFiles {
    constructor(
        private readonly folder: FileSystemDirectoryHandle,
        readonly exclusively: Exclusively,
    ) {}

    async list(): Promise<Map<string, number>> {
        const sizes = new Map<string, number>();
        for await (const handle of this.folder.values()) {
            if (handle.kind !== "file") continue;
            try {
                sizes.set(handle.name, (await (handle as FileSystemFileHandle).getFile()).size);
            } catch (thrown) {
                if (!isMissing(thrown)) throw thrown; // another tab has removed it since the folder was read
            }
        }
        return sizes;
    }

    async read(name: string, retries = 2): Promise<Bytes | undefined> {
        try {
            const file = await (await this.folder.getFileHandle(name)).getFile();
            return new Uint8Array(await file.arrayBuffer());
        } catch (thrown) {
            if (isMissing(thrown)) return undefined;
            if (retries > 0 && hasChanged(thrown)) return this.read(name, retries - 1);
            throw thrown;
        }
    }

    async write(name: string, bytes: Bytes): Promise<void> {
        const file = await this.folder.getFileHandle(name, { create: true });
        const stream = await file.createWritable();
        try {
            await stream.write(bytes);
            await stream.close(); // until then the file does not change
        } catch (thrown) {
            await stream.abort().catch(() => undefined); // it is broken already
            throw thrown;
        }
        await flush(file);
    }

    async remove(name: string): Promise<void> {
        await this.folder.removeEntry(name).catch((thrown: unknown) => {
            if (!isMissing(thrown)) throw thrown;
        });
    }
}

/**
 * Without this, a power cut soon after a save could take the new files and leave the removal of the old ones. Only workers
 * can do it: points are written in one.
 */
async function flush(file: FileSystemFileHandle & Flushable): Promise<void> {
    const access = await file.createSyncAccessHandle?.();
    try {
        access?.flush();
    } finally {
        access?.close();
    }
}

interface Flushable {
    createSyncAccessHandle?(): Promise<{ flush(): void; close(): void }>;
}

const isMissing = (thrown: unknown): boolean => thrown instanceof DOMException && thrown.name === "NotFoundError";

/** What Firefox and Chromium throw if a save replaces or removes a file while it is being read. */
const hasChanged = (thrown: unknown): boolean =>
    thrown instanceof DOMException && ["AbortError", "NotReadableError"].includes(thrown.name);

interface Schema extends DBSchema {
    files: { key: string; value: Bytes };
    /** Beside the files, so that a list reads none of them. */
    sizes: { key: string; value: number };
}

/** Rejects where the browser has no database. */
export async function openDatabaseFiles(name = DATABASE): Promise<PointFiles> {
    const use = briefDatabase<Schema>(name, 1, created => {
        created.createObjectStore("files");
        created.createObjectStore("sizes");
    });
    await use(async () => undefined);
    return {
        list: () => use(database => filesIn(database).list()),
        read: file => use(database => filesIn(database).read(file)),
        write: (file, bytes) => use(database => filesIn(database).write(file, bytes)),
        remove: file => use(database => filesIn(database).remove(file)),
        exclusively: browserLock(LOCK),
    };
}

function filesIn(database: IDBPDatabase<Schema>): Omit<PointFiles, "exclusively"> {
    const change = async (work: (stores: ReturnType<typeof both>) => Promise<unknown>[]): Promise<void> => {
        const transaction = both();
        await Promise.all([...work(transaction), transaction.done]);
    };
    const both = () => database.transaction(["files", "sizes"], "readwrite", { durability: "strict" });
    return {
        async list() {
            const transaction = database.transaction("sizes");
            const [names, sizes] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()]);
            return new Map(names.map((file, at) => [file, sizes[at]!]));
        },
        read: file => database.get("files", file),
        write: (file, bytes) =>
            change(stores => [
                stores.objectStore("files").put(bytes, file),
                stores.objectStore("sizes").put(bytes.byteLength, file),
            ]),
        remove: file =>
            change(stores => [stores.objectStore("files").delete(file), stores.objectStore("sizes").delete(file)]),
    };
}
