/**
 * Opens class.sqlite, and rewrites it. The caller holds the folder's lock.
 *
 * The journal must be a write-ahead log. node-sqlite3-wasm locks by making a directory, and takes its own lock for
 * another writer's, so SQLite would never roll back the journal of a killed process and would read half a transaction.
 * Recovery from a write-ahead log does not ask about locks. Without shared memory, that log needs exclusive locking.
 */
import fs, { chmodSync, closeSync, copyFileSync, existsSync, fsyncSync, openSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import sqlite, { type Database } from "node-sqlite3-wasm";
import { DrydockError, messageOf } from "../../../shared/errors";
import { APPLICATION_ID, migrations } from "./schema";
import { hasNoSpace, isFull, writeError } from "./write-error";

export const DATABASE_NAME = "class.sqlite";

const pragma = (database: Database, text: string): unknown => Object.values(database.get(`PRAGMA ${text}`) ?? {})[0];

function connect(path: string): Database {
    rmSync(`${path}.lock`, { recursive: true, force: true }); // left by a killed server
    const database = new sqlite.Database(path);
    database.exec("PRAGMA locking_mode = EXCLUSIVE");
    return database;
}

/**
 * `read` takes the library's lock, which is a directory that it makes with `fs.mkdirSync`. On ext4 that needs a free
 * block, and the library has no option to read without it. The folder's own lock already keeps other servers out.
 */
function lockingIfPossible<T>(read: () => T): T {
    const { mkdirSync } = fs;
    fs.mkdirSync = (path: fs.PathLike): undefined => {
        try {
            mkdirSync(path);
        } catch (thrown) {
            if (!isFull(thrown)) throw thrown;
        }
    };
    try {
        return read();
    } finally {
        fs.mkdirSync = mkdirSync;
    }
}

function sync(path: string, flags: string): void {
    const descriptor = openSync(path, flags);
    try {
        fsyncSync(descriptor);
    } finally {
        closeSync(descriptor);
    }
}

/** Makes new and renamed files outlast a power cut. */
export function syncFolder(folder: string): void {
    try {
        sync(folder, "r");
    } catch {
        // Windows and some network file systems cannot sync a directory
    }
}

/** Builds a file beside the database, since turning the log on uses the unsafe journal, and then moves it in place. */
function install(folder: string, fill: (path: string) => void, sql: string, beforeMove?: () => void): void {
    const draft = join(folder, `${DATABASE_NAME}.new`);
    try {
        fill(draft);
        const database = connect(draft);
        try {
            database.exec(sql);
            if (pragma(database, "journal_mode = WAL") !== "wal") throw new Error("SQLite has no write-ahead log");
        } finally {
            database.close();
        }
        chmodSync(draft, 0o600);
        sync(draft, "r+");
        beforeMove?.();
        renameSync(draft, join(folder, DATABASE_NAME));
    } catch (thrown) {
        throw writeError(thrown, folder); // while the draft still takes up its space
    } finally {
        removeDraft(folder);
    }
}

function removeDraft(folder: string): void {
    for (const ending of ["", "-journal", "-wal", ".lock"])
        rmSync(join(folder, `${DATABASE_NAME}.new${ending}`), { recursive: true, force: true });
}

const damaged = (path: string, why: string) =>
    new DrydockError(
        "class.damaged",
        `${path} is damaged, or is not a class's database (${why}).`,
        'It was not changed. Move the folder aside and --restore a backup, by default in its folder "backups", or start a new class with another --data.',
    );

/** The number of migrations that it has had; 0 for a new class. */
export const versionOf = (database: Database): number => Number(pragma(database, "user_version"));

export function migrate(database: Database): void {
    for (const sql of migrations.slice(versionOf(database))) database.exec(sql);
    if (versionOf(database) < migrations.length) database.exec(`PRAGMA user_version = ${migrations.length}`);
}

function verify(database: Database, path: string): void {
    try {
        if (pragma(database, "application_id") !== APPLICATION_ID) throw new Error("Drydock did not write it");
        const finding = pragma(database, "quick_check(1)");
        if (finding !== "ok") throw new Error(String(finding));
    } catch (thrown) {
        // without a free inode for its log, a sound file cannot be read
        throw hasNoSpace(dirname(path)) && /unable to open/.test(messageOf(thrown))
            ? thrown
            : damaged(path, messageOf(thrown));
    }
    if (versionOf(database) > migrations.length)
        throw new DrydockError(
            "class.newer",
            `A newer version of Drydock wrote ${path}.`,
            "It was not changed. Update Drydock to open this class.",
        );
}

/** Creates the file if there is none, and migrates nothing. Throws "class.damaged", "class.newer" or a `writeError`. */
export function openDatabaseFile(folder: string): Database {
    const path = join(folder, DATABASE_NAME);
    removeDraft(folder);
    if (!existsSync(path)) {
        if (existsSync(`${path}-wal`)) throw damaged(path, "only its write-ahead log is there");
        install(folder, () => undefined, `PRAGMA application_id = ${APPLICATION_ID}`);
    }
    const database = connect(path);
    try {
        lockingIfPossible(() => verify(database, path));
        // The mode is set again in case another tool has changed it.
        database.exec(`
            PRAGMA journal_mode = WAL;
            PRAGMA synchronous = FULL;
            PRAGMA secure_delete = ON;
            PRAGMA temp_store = MEMORY;
            PRAGMA foreign_keys = ON;
            PRAGMA cache_size = -16000;
        `);
        syncFolder(folder);
        return database;
    } catch (thrown) {
        const error = writeError(thrown, folder);
        database.close();
        throw error;
    }
}

/** The endings of the files that hold what is committed. */
const endingsIn = (folder: string): string[] =>
    ["", "-wal"].filter(ending => existsSync(join(folder, DATABASE_NAME + ending)));

/** An upper bound for the size of a copy. */
export const databaseBytes = (folder: string): number =>
    endingsIn(folder).reduce((sum, ending) => sum + fs.statSync(join(folder, DATABASE_NAME + ending)).size, 0);

/** Writes what is committed into another folder, as one file. It only reads `home`. Throws a `writeError`. */
export function copyDatabaseFile(home: string, folder: string): void {
    const copy = (draft: string): void => {
        for (const ending of endingsIn(home)) copyFileSync(join(home, DATABASE_NAME + ending), draft + ending);
    };
    install(folder, copy, "");
    syncFolder(folder);
}

/**
 * Replaces the file by a copy of its live rows, and closes `database` unless it throws before that. `secure_delete`
 * alone is not enough: SQLite leaves copies of rows in the unused parts of pages that it has rebalanced.
 */
export function rewriteDatabaseFile(folder: string, database: Database, sql: string): void {
    install(
        folder,
        draft => {
            // An old log must not be there to be replayed over the new file.
            database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
            database.run("VACUUM INTO ?", draft);
        },
        sql,
        () => database.close(),
    );
}
