import type { Database } from "node-sqlite3-wasm";

/**
 * A transaction that stays in memory until it can be committed. Its connection reads the changes meanwhile, and the
 * files stay as they were, so it needs no disk space.
 */
export class DeferredTransaction {
    /** SQLite rolls back a transaction whose commit fails, so the changes must be made again. */
    readonly #steps: (() => unknown)[] = [];

    constructor(private readonly database: Database) {
        this.#begin();
    }

    /** `step` must have the same effect each time. */
    run<T>(step: () => T): T {
        const result = step();
        this.#steps.push(step);
        return result;
    }

    /** If it throws, the changes are still there, and it can be tried again. */
    commit(): void {
        try {
            this.database.exec("COMMIT");
        } catch (thrown) {
            if (this.database.inTransaction) this.database.exec("ROLLBACK");
            this.#begin();
            throw thrown;
        }
        this.database.exec("PRAGMA cache_spill = ON");
    }

    #begin(): void {
        this.database.exec("PRAGMA cache_spill = OFF; BEGIN");
        for (const step of this.#steps) step();
    }
}
