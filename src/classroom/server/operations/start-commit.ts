/**
 * A start migrates and writes in memory. This puts that on disk, after a backup if there are migrations. Until it has
 * succeeded, the classes are read-only.
 */
import type { Stop } from "../../../shared/async/lifetime";
import { asDrydockError, messageOf, type DrydockError } from "../../../shared/errors";
import type { ClassDatabase } from "../data/database";
import { migrations } from "../data/schema";
import { eraseDeleted } from "../data/students";
import { forOperator, hasNoSpace, isFull, noSpaceToOpen, readOnly, writeError } from "../data/write-error";
import type { Backups } from "./backups";

/** Milliseconds. */
const RETRY_INTERVAL = 5_000;

const isOutdated = ({ openedVersion }: ClassDatabase): boolean =>
    openedVersion > 0 && openedVersion < migrations.length;

export class StartCommit {
    #needsBackup: boolean;
    #retry: Promise<void> | undefined;

    /** `databases`: the main class's first. */
    constructor(
        private readonly databases: readonly ClassDatabase[],
        private readonly backups: Pick<Backups, "beforeUpgrade">,
        private readonly tell: (text: string) => void,
    ) {
        this.#needsBackup = databases.some(isOutdated);
    }

    /** Rejects only for a new class, which has nothing to read. */
    async run(): Promise<void> {
        await this.#attempt();
        const [main] = this.databases as [ClassDatabase];
        const problem = main.problem.state;
        if (problem && main.openedVersion === 0) throw isFull(problem) ? noSpaceToOpen(main.folder, problem) : problem;
        // later changes are reported by each class
        for (const { message, advice } of new Set(this.databases.flatMap(db => db.problem.state ?? [])))
            this.tell(`${message} ${advice}`);
    }

    /** Tries again for as long as a class is read-only. */
    retry(): Stop {
        const timer = setInterval(() => {
            const waiting = this.#waiting();
            if (waiting.length === 0) clearInterval(timer);
            // a failed commit repeats the migrations, which blocks the server
            else if (!hasNoSpace(waiting[0]!.folder))
                this.#retry ??= this.#attempt().finally(() => (this.#retry = undefined));
        }, RETRY_INTERVAL).unref();
        return () => clearInterval(timer);
    }

    async idle(): Promise<void> {
        await this.#retry;
    }

    #waiting(): ClassDatabase[] {
        return this.databases.filter(db => db.isDeferred);
    }

    /** Never rejects. */
    async #attempt(): Promise<void> {
        if (this.#needsBackup && !(await this.#backUp())) return;
        for (const db of this.#waiting()) {
            try {
                db.commitDeferred();
            } catch (thrown) {
                report(db, forOperator(writeError(thrown, db.folder), db.folder));
                continue;
            }
            try {
                eraseDeleted(db);
            } catch (thrown) {
                this.tell(
                    `A deleted student's data could not be erased from the database file yet. ${messageOf(thrown)}`,
                );
            }
        }
    }

    async #backUp(): Promise<boolean> {
        try {
            const folder = await this.backups.beforeUpgrade();
            this.#needsBackup = false;
            this.tell(`The class's data is being upgraded. The earlier Drydock can --restore its backup, ${folder}`);
            return true;
        } catch (thrown) {
            const { code, message, advice } = asDrydockError(
                thrown,
                "class.failed",
                "The backup failed.",
                "Check its folder.",
            );
            const problem = readOnly(
                code,
                `The class must be backed up before it is upgraded. ${message}`,
                advice,
                thrown,
            );
            for (const db of this.#waiting()) report(db, problem);
            return false;
        }
    }
}

/** The terminal prints each change, so a repeated failure is none. */
function report(db: ClassDatabase, problem: DrydockError): void {
    if (db.problem.state?.message !== problem.message) db.problem.set(problem);
}
