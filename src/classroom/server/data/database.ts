/** The class's database. Reads are synchronous and see only what is committed; writes are committed in batches. */
import { mkdirSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Database, JSValue, Statement } from "node-sqlite3-wasm";
import { DrydockError, messageOf } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import { msg } from "../../../shared/i18n/message";
import { refusal } from "../refusal";
import { copyDatabaseFile, migrate, openDatabaseFile, rewriteDatabaseFile, versionOf } from "./database-file";
import { DeferredTransaction } from "./deferred-transaction";
import { lockFolder } from "./folder-lock";
import { checkpoint, takeSnapshot, type Snapshot } from "./snapshot";
import { cannotSave, forOperator, hasNoSpace, isFull, noSpaceToOpen, writeError } from "./write-error";

interface Write {
    /** Makes the change, and returns what tells the caller once it is on disk. */
    run(): () => void;
    reject(error: unknown): void;
}

/** The library writes an unpaired surrogate as invalid UTF-8, which reads back as a longer text than was allowed. */
const storable = (value: JSValue): JSValue => (typeof value === "string" ? value.toWellFormed() : value);

export class ClassDatabase {
    /** Why the last write failed, for staff; undefined once one has succeeded. */
    readonly problem = new Store<DrydockError | undefined>(undefined);
    readonly #statements = new Map<string, Statement>();
    #database: Database;
    /** The schema's version when the file was opened; 0 for a new class. */
    readonly openedVersion: number;
    #deferred: DeferredTransaction | undefined;
    /** Inside a `write`, the transaction that must be able to repeat its statements. */
    #recording: DeferredTransaction | undefined;
    #waiting: Write[] = [];
    #isClosed = false;

    private constructor(
        readonly folder: string,
        private readonly unlock: () => void,
    ) {
        this.#database = openDatabaseFile(folder);
        try {
            this.openedVersion = versionOf(this.#database);
            this.#deferred = new DeferredTransaction(this.#database);
            this.#deferred.run(() => migrate(this.#database));
        } catch (thrown) {
            this.#database.close();
            throw writeError(thrown, folder);
        }
    }

    /** For a new class: it migrates the file without a copy. Rejects as `openDeferred` and `commitDeferred` do. */
    static async open(folder: string): Promise<ClassDatabase> {
        const db = await ClassDatabase.openDeferred(folder);
        try {
            db.commitDeferred();
            return db;
        } catch (thrown) {
            await db.close();
            throw thrown;
        }
    }

    /**
     * Migrations and writes stay in memory until `commitDeferred`, so the file can be copied first, and can be read on a
     * full disk. Setting `problem` meanwhile refuses further writes. Rejects with "class.in-use", "class.damaged",
     * "class.newer", "class.disk-full" or "class.data-folder".
     */
    static async openDeferred(folder: string): Promise<ClassDatabase> {
        let unlock: (() => void) | undefined;
        try {
            mkdirSync(folder, { recursive: true, mode: 0o700 });
            unlock = await lockFolder(folder);
            return new ClassDatabase(folder, unlock);
        } catch (thrown) {
            unlock?.();
            if (isFull(thrown)) throw noSpaceToOpen(folder, thrown);
            if (thrown instanceof DrydockError) throw thrown;
            if (hasNoSpace(folder)) throw noSpaceToOpen(folder, thrown);
            throw new DrydockError(
                "class.data-folder",
                `The class cannot be saved in ${folder} (${messageOf(thrown)}).`,
                "Name a folder that you may write to with --data.",
            );
        }
    }

    get isDeferred(): boolean {
        return this.#deferred !== undefined;
    }

    /** Throws a `writeError`, and can then be tried again. */
    commitDeferred(): void {
        this.#commit();
        try {
            this.#deferred?.commit();
        } catch (thrown) {
            throw writeError(thrown, this.folder);
        }
        this.#deferred = undefined;
        if (this.problem.state) this.problem.set(undefined);
    }

    all<Row>(sql: string, ...values: JSValue[]): Row[] {
        return this.#with(sql, statement => statement.all(values.map(storable)) as Row[]);
    }

    /** Reads to the end: a statement that stops at its first row keeps the log from being checkpointed. */
    get<Row>(sql: string, ...values: JSValue[]): Row | undefined {
        return this.all<Row>(sql, ...values)[0];
    }

    /** Only inside `write`. Returns the number of rows changed. */
    run(sql: string, ...values: JSValue[]): number {
        return this.#with(sql, statement => statement.run(values.map(storable)).changes);
    }

    /**
     * Runs `change` atomically, and resolves when it is on disk. If it throws, nothing of it is kept. The writes of one
     * turn of the event loop share a commit, so a slow disk makes batches larger instead of a queue longer.
     */
    write<T>(change: () => T): Promise<T> {
        if (this.#isClosed)
            return Promise.reject(refusal("class.busy", msg("The class server is stopping."), msg("Try again later.")));
        return new Promise((resolve, reject) => {
            const run = () => {
                const result = change();
                return () => resolve(result);
            };
            if (this.#waiting.push({ run, reject }) === 1) setImmediate(() => this.#commit());
        });
    }

    /**
     * Removes every trace of deleted rows from the folder. It blocks for as long as a copy of the file takes. `sql`
     * runs in the copy, so it takes effect exactly if the rewrite does.
     */
    rewrite(sql: string): void {
        this.#finalize();
        try {
            rewriteDatabaseFile(this.folder, this.#database, sql);
        } finally {
            if (!this.#database.isOpen) this.#database = openDatabaseFile(this.folder);
        }
    }

    /** Makes the next `snapshot` quick. Not inside a `write`. */
    checkpoint(): void {
        checkpoint(this.#database);
    }

    /** What is committed now, to be copied while writes continue. It needs space in the folder. Not inside a `write`. */
    snapshot(): Snapshot {
        return takeSnapshot(this.#database, this.folder);
    }

    /** It blocks for as long as the copy takes, but writes nothing to the database's own folder. Not inside a `write`. */
    copyTo(folder: string): void {
        copyDatabaseFile(this.folder, folder);
    }

    /** Moves the log into class.sqlite, which is then the only file. */
    async close(): Promise<void> {
        if (this.#isClosed) return;
        this.#isClosed = true;
        this.#commit();
        await nextTurn(); // the callers of those writes still read
        this.#finalize();
        this.#database.close();
        this.unlock();
    }

    #commit(): void {
        const batch = this.#waiting.splice(0);
        if (batch.length === 0) return;
        if (this.#deferred) return this.#defer(batch);
        const changes = () => this.get<{ count: number }>("SELECT total_changes() AS count")!.count;
        try {
            const before = changes();
            this.run("BEGIN");
            const outcomes = batch.map(write => this.#attempt(write));
            this.run("COMMIT");
            if (this.problem.state && changes() > before) this.problem.set(undefined);
            for (const tell of outcomes) tell();
        } catch (thrown) {
            const error = writeError(thrown, this.folder);
            for (const write of batch) write.reject(error);
            if (this.#database.isOpen && this.#database.inTransaction) this.#database.exec("ROLLBACK");
            if (this.problem.state?.code !== error.code) this.problem.set(forOperator(error, this.folder));
        }
    }

    #defer(batch: readonly Write[]): void {
        this.#recording = this.#deferred;
        try {
            if (this.problem.state) throw cannotSave(this.problem.state);
            for (const tell of batch.map(write => this.#attempt(write))) tell();
        } catch (thrown) {
            for (const write of batch) write.reject(thrown);
        } finally {
            this.#recording = undefined;
        }
    }

    #attempt(write: Write): () => void {
        this.run("SAVEPOINT one");
        let tell: () => void;
        try {
            tell = write.run();
        } catch (thrown) {
            // After an I/O error SQLite may have rolled back the whole batch. A refusal can quote a name with "disk" in it.
            const isAboutDisk = !(thrown instanceof DrydockError) && /disk/.test(messageOf(thrown));
            if (!this.#database.inTransaction || isAboutDisk) throw thrown;
            this.run("ROLLBACK TO one");
            tell = () => write.reject(thrown);
        }
        this.run("RELEASE one");
        return tell;
    }

    #with<T>(sql: string, use: (statement: Statement) => T): T {
        const step = (): T => this.#execute(sql, use);
        return this.#recording ? this.#recording.run(step) : step();
    }

    #execute<T>(sql: string, use: (statement: Statement) => T): T {
        const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
        this.#statements.set(sql, statement);
        try {
            return use(statement);
        } catch (thrown) {
            // The library cannot reuse a statement that has failed, and finalizing it throws the same error again.
            this.#statements.delete(sql);
            statement.finalize();
            throw thrown;
        }
    }

    #finalize(): void {
        for (const statement of this.#statements.values()) statement.finalize();
        this.#statements.clear();
    }
}
