/** When a running server makes backups, and which of them it keeps. */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import type { Stop } from "../../../shared/async/lifetime";
import { DrydockError, messageOf } from "../../../shared/errors";
import type { ClassDatabase } from "../data/database";
import { classRow } from "../data/settings";
import { refusal } from "../refusal";
import { writeBackup } from "./backup-folder";
import type { Log } from "./log";

export const DAILY_KEPT = 14;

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

    /** Resolves to the folder of a backup that is never removed. Rejects with "class.failed". */
    make(): Promise<string> {
        return this.#inTurn(() => this.#write(`${this.#stamp()}-${this.#tag}`));
    }

    /** Makes today's if there is none, and then removes the oldest. Never rejects. */
    daily(): Promise<void> {
        return this.#inTurn(async () => {
            const ending = `-daily-${this.#tag}`;
            const today = this.#stamp().slice(0, 10) + ending;
            const names = await readdir(this.#folder).catch((): string[] => []);
            if (names.includes(today)) return;
            const remove = (name: string): Promise<void> => rm(join(this.#folder, name), { recursive: true });
            await Promise.all(names.filter(name => name.endsWith(`-${this.#tag}.part`)).map(remove));
            await this.#write(today);
            const earlier = names.filter(name => name.endsWith(ending)).sort();
            await Promise.all(earlier.slice(0, 1 - DAILY_KEPT).map(remove));
        }).catch((thrown: unknown) => this.parts.tell(messageOf(thrown)));
    }

    idle(): Promise<void> {
        return this.#inTurn(() => undefined);
    }

    /** Windows allows no colon in a name. */
    #stamp(): string {
        return new Date(this.parts.now()).toISOString().replaceAll(":", "-");
    }

    async #write(name: string): Promise<string> {
        const folder = join(this.#folder, name);
        try {
            await writeBackup(this.databases(), folder);
        } catch (thrown) {
            // the database's own sentences are about the data folder
            const why = messageOf(thrown instanceof DrydockError ? thrown.cause : thrown);
            this.problem = refusal(
                "class.failed",
                `No backup could be written to ${this.#folder} (${why}).`,
                "Check that the server may write there, and that the disk has space.",
                thrown,
            );
            throw this.problem;
        }
        this.problem = undefined;
        this.parts.log("backup", { folder });
        return folder;
    }
}
