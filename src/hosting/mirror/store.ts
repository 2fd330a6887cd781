/** The mirror's files on disk: a file appears only when it is whole and checked, and the least recently used go first. */
import { createHash, randomUUID } from "node:crypto";
import { mkdir, open, readdir, rm, stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { deferred } from "../../shared/async/deferred";
import { oneAtATime } from "../../shared/async/exclusively";
import { renameWithRetry } from "../../shared/node/rename-with-retry";
import { RATE_LIMITED } from "../../sandbox/internet/mirror/mirror";

export interface Content {
    body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
    /** Its length, if the upstream states it. A file that is too large then evicts nothing. */
    bytes?: number | undefined;
    /** Rejects if the file is not what it should be. */
    check?: ((file: string) => Promise<void>) | undefined;
}

/** `stale`: the path of the stored file that is too old, if there is one. */
export type MakeContent = (stale: string | undefined) => Promise<Content>;

/** Milliseconds. An unfinished file that has not grown for so long was left by a process that was killed. */
const ABANDONED = 60 * 60_000;

/** Eviction reads the whole folder, so it frees this share of the limit beyond what is needed. */
const SPARE = 0.1;

interface Download {
    /** Written so far. */
    bytes: number;
}

const bytesOf = (downloads: Iterable<Download>): number => [...downloads].reduce((sum, { bytes }) => sum + bytes, 0);

export class FileStore {
    /** Bytes, including those of `#downloads`. What other processes add is counted at the next eviction. */
    #used = 0;
    /** The oldest first. */
    readonly #downloads = new Set<Download>();
    #downloadEnded = deferred<void>();
    readonly #filling = new Map<string, Promise<string>>();
    readonly #exclusively = oneAtATime();

    private constructor(
        private readonly folder: string,
        private readonly limit: number,
        private readonly now: () => number,
    ) {}

    /** `limit`: bytes. */
    static async open(folder: string, limit: number, now = Date.now): Promise<FileStore> {
        await mkdir(folder, { recursive: true });
        const store = new FileStore(folder, limit, now);
        await store.#evictTo(limit);
        return store;
    }

    /**
     * The path of the file for `key`, made from `content` unless it is there and younger than `fresh` milliseconds. An
     * older one still serves while the upstream is unreachable or limits its rate. Callers at the same time share one download.
     */
    keep(key: string, fresh: number, content: MakeContent): Promise<string> {
        let filling = this.#filling.get(key);
        if (!filling) {
            const path = join(this.folder, createHash("sha256").update(key).digest("hex"));
            filling = this.#keep(path, fresh, content).finally(() => this.#filling.delete(key));
            this.#filling.set(key, filling);
        }
        return filling;
    }

    async #keep(path: string, fresh: number, content: MakeContent): Promise<string> {
        const old = await statIfThere(path);
        if (old) {
            await utimes(path, new Date(this.now()), old.mtime);
            if (this.now() - old.mtimeMs < fresh) return path;
        }
        try {
            await this.#write(path, await content(old && path));
        } catch (thrown) {
            const isTemporary =
                thrown instanceof DrydockError && ["mirror.unreachable", RATE_LIMITED].includes(thrown.code);
            if (!old || !isTemporary) throw thrown;
        }
        return path;
    }

    async #write(path: string, { body, bytes: stated = 0, check }: Content): Promise<void> {
        const part = `${path}.${randomUUID()}.part`;
        const download: Download = { bytes: 0 };
        this.#downloads.add(download);
        try {
            const file = await open(part, "wx");
            try {
                for await (const chunk of body) {
                    // one file must not push out everything else
                    if (Math.max(stated, download.bytes + chunk.byteLength) > this.limit / 2) throw tooLarge();
                    await this.#reserve(download, chunk.byteLength);
                    await file.appendFile(chunk);
                }
            } finally {
                await file.close();
            }
            await check?.(part);
            await utimes(part, new Date(this.now()), new Date(this.now()));
            await this.#exclusively(async () => {
                await renameWithRetry(part, path);
                this.#end(download);
            });
        } catch (thrown) {
            await this.#exclusively(async () => {
                this.#used -= download.bytes;
                this.#end(download);
                await rm(part, { force: true });
            });
            throw thrown;
        }
    }

    #end(download: Download): void {
        this.#downloads.delete(download);
        this.#downloadEnded.resolve();
        this.#downloadEnded = deferred();
    }

    /** Half of the cache is kept for the oldest download, so that it can always finish. The others share the rest, or wait. */
    async #reserve(download: Download, bytes: number): Promise<void> {
        for (;;) {
            const ended = this.#downloadEnded.promise;
            const isReserved = await this.#exclusively(async () => {
                const [oldest, ...others] = this.#downloads;
                if (download !== oldest && bytesOf(others) + bytes > this.limit / 2) return false;
                if (this.#used + bytes > this.limit) await this.#evictTo(this.limit * (1 - SPARE) - bytes);
                this.#used += bytes;
                download.bytes += bytes;
                return true;
            });
            if (isReserved) return;
            await ended;
        }
    }

    async #evictTo(bytes: number): Promise<void> {
        const files: { path: string; size: number; used: number }[] = [];
        for (const name of await readdir(this.folder)) {
            const path = join(this.folder, name);
            const found = await statIfThere(path);
            if (!found) continue;
            if (/^[0-9a-f]{64}$/.test(name)) files.push({ path, size: found.size, used: found.atimeMs });
            else if (name.endsWith(".part") && Date.now() - found.ctimeMs > ABANDONED) await rm(path, { force: true });
        }
        this.#used = files.reduce((sum, { size }) => sum + size, bytesOf(this.#downloads));
        for (const { path, size } of files.sort((one, other) => one.used - other.used)) {
            if (this.#used <= bytes) break;
            await rm(path, { force: true });
            this.#used -= size;
        }
    }
}

const statIfThere = (path: string) =>
    stat(path).catch((thrown: unknown) => {
        if ((thrown as NodeJS.ErrnoException).code === "ENOENT") return undefined;
        throw thrown;
    });

const tooLarge = (): DrydockError =>
    new DrydockError(
        "mirror.too-large",
        "The file is too large for the mirror's cache.",
        "Whoever runs the server can raise --mirror-size.",
    );
