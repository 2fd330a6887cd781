/** When a running server makes backups, and which of them it keeps. */
import { mkdir, readdir, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import type { Stop } from "../../../shared/async/lifetime";
import { DrydockError, messageOf } from "../../../shared/errors";
import type { ClassDatabase } from "../data/database";
import { databaseBytes } from "../data/database-file";
import { classRow } from "../data/settings";
import { hasNoSpace, isFull, spaceAdvice } from "../data/write-error";
import { refusal } from "../refusal";
import { writeBackup } from "./backup-folder";
import type { Log } from "./log";

export const DAILY_KEPT = 14;
export const UPGRADES_KEPT = 3;

/** Milliseconds; also the wait after a failure. */
const CHECK_INTERVAL = 10 * 60_000;

interface BackupParts {
    /** The folder for daily backups. */
    backups: string | undefined;
    now(): number;
    tell(text: string): void;
    log: Log;
}

export class Backups {
    /** Why the last backup failed. */
    problem: DrydockError | undefined;
    readonly #inTurn = pLimit(1);
    readonly #folder: string;
    /** In each name, so that servers that share the folder leave each other's backups alone. */
    readonly #tag: string;

    /** `databases`: the main class's first. */
    constructor(
        data: string,
        private readonly databases: () => ClassDatabase[],
        private readonly parts: BackupParts,
    ) {
        this.#folder = parts.backups ?? join(data, "backups");
        this.#tag = classRow(databases()[0]!).id.slice(0, 8);
    }

    start(): Stop {
        if (this.parts.backups === undefined) return () => undefined;
        void this.daily();
        const timer = setInterval(() => void this.daily(), CHECK_INTERVAL).unref();
        return () => clearInterval(timer);
    }

    /** Resolves to the folder of a backup that is never removed. Rejects with "class.disk-full" or "class.failed". */
    make(): Promise<string> {
        return this.#inTurn(() => this.#write(`${this.#stamp()}-${this.#tag}`));
    }

    /** Makes today's if there is none, and then removes the oldest. Never rejects. */
    daily(): Promise<void> {
        return this.#inTurn(async () => {
            const today = this.#stamp().slice(0, 10);
            if (!(await this.#names()).includes(`${today}-daily-${this.#tag}`))
                await this.#rotate(today, "daily", DAILY_KEPT);
        }).catch((thrown: unknown) => this.parts.tell(messageOf(thrown)));
    }

    /** Of the files as they are, while their migrations are deferred. Resolves and rejects as `make` does. */
    beforeUpgrade(): Promise<string> {
        return this.#inTurn(() => this.#rotate(this.#stamp(), "before-upgrade", UPGRADES_KEPT));
    }

    idle(): Promise<void> {
        return this.#inTurn(() => undefined);
    }

    /** Windows allows no colon in a name. */
    #stamp(): string {
        return new Date(this.parts.now()).toISOString().replaceAll(":", "-");
    }

    #names(): Promise<string[]> {
        return readdir(this.#folder).catch((): string[] => []); // the write that follows reports why
    }

    /** Writes a backup of this kind, and only then removes the oldest. */
    async #rotate(time: string, kind: string, kept: number): Promise<string> {
        const ending = `-${kind}-${this.#tag}`;
        const names = await this.#names();
        const remove = (name: string): Promise<void> => rm(join(this.#folder, name), { recursive: true });
        await Promise.all(names.filter(name => name.endsWith(`-${this.#tag}.part`)).map(remove));
        const folder = await this.#write(time + ending);
        const earlier = names.filter(name => name.endsWith(ending)).sort();
        await Promise.all(earlier.slice(0, 1 - kept).map(remove));
        return folder;
    }

    async #write(name: string): Promise<string> {
        const folder = join(this.#folder, name);
        // Twice the copy: by default it shares the disk with the class, whose space it must not use up.
        const needed = 2 * this.databases().reduce((sum, db) => sum + databaseBytes(db.folder), 0);
        try {
            await mkdir(this.#folder, { recursive: true, mode: 0o700 });
            const { bavail, bsize, blocks } = await statfs(this.#folder);
            // some network file systems report no size at all
            if (blocks > 0 && bavail * bsize < needed) throw Object.assign(new Error("no space"), { code: "ENOSPC" });
            await writeBackup(this.databases(), folder);
        } catch (thrown) {
            // the database's own sentences are about the data folder
            const why = messageOf(thrown instanceof DrydockError ? thrown.cause : thrown);
            const lacksSpace = isFull(thrown) || hasNoSpace(this.#folder);
            this.problem = lacksSpace
                ? refusal(
                      "class.disk-full",
                      "No backup could be written, because the disk is full or nearly so.",
                      spaceAdvice(this.#folder, needed),
                      thrown,
                  )
                : refusal(
                      "class.failed",
                      `No backup could be written to ${this.#folder} (${why}).`,
                      "Check that the server may write there.",
                      thrown,
                  );
            throw this.problem;
        }
        this.problem = undefined;
        this.parts.log("backup", { folder });
        return folder;
    }
}
