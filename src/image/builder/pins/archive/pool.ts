/**
 * The files of Debian's archive that this computer has downloaded. A file gets its name only once its hash is right, and
 * is verified again by each process that uses it.
 */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, rm, stat, utimes } from "node:fs/promises";
import { join, posix } from "node:path";
import pLimit from "p-limit";
import { delay } from "../../../../shared/async/abort";
import { handBack } from "../../../../shared/node/hand-back";
import { cacheFolder } from "../../../../shared/node/cache";
import { tryLock, type ProcessLock } from "../../../../shared/process-locks/process-lock";
import { renameWithRetry } from "../../../../shared/node/rename-with-retry";
import { hashOf } from "../../stage-runner/stage";
import type { ArchiveFile } from "../debian";
import { downloadError, type Attempt } from "./download-error";
import type { Failure, TransferContext, Transport } from "./transport";

/** A file's modification time there says when a build last used it. */
export const poolFolder = (): string => join(cacheFolder(), "debian");

export interface PoolContext extends TransferContext {
    transport: Transport;
    /** Asked only when a file is missing. */
    mirrors(): Promise<string[]>;
    /** Whether the address is a Debian mirror at all. Asked only when it lacks a file. */
    isMirror(mirror: string): Promise<boolean>;
}

const CONNECTIONS = 4;
/** The most files for one connection. Starting apt for each file would cost more than downloading most of them. */
const BATCH = 24;
/** Milliseconds between two looks at a file that another process is downloading. */
const POLL = 100;

const DAMAGED: Failure = { kind: "damaged", reason: "its SHA-256 is not the expected one" };

export class Pool {
    readonly #connection = pLimit(CONNECTIONS);
    /** By hash: the batch that provides a file. It resolves to the attempts that failed for good. */
    readonly #batches = new Map<string, Promise<Attempt[]>>();

    constructor(
        private readonly context: PoolContext,
        private readonly folder = poolFolder(),
    ) {}

    /** The paths of the files, in the same order. When it rejects, the files that did arrive are kept. */
    async get(files: readonly ArchiveFile[]): Promise<string[]> {
        const unique = [...new Map(files.map(file => [file.sha256, file])).values()];
        const unasked = unique.filter(({ sha256 }) => !this.#batches.has(sha256)).sort((a, b) => b.bytes - a.bytes);
        const count = Math.max(Math.min(CONNECTIONS, unasked.length), Math.ceil(unasked.length / BATCH));
        for (let index = 0; index < count; index++) {
            const batch = unasked.filter((_, at) => at % count === index);
            const provided = this.#provide(batch);
            for (const { sha256 } of batch) this.#batches.set(sha256, provided);
        }
        const batches = [...new Set(unique.map(({ sha256 }) => this.#batches.get(sha256)!))];
        await Promise.allSettled(batches); // nothing may still be writing when the caller hears of a failure
        const failed = (await Promise.all(batches))
            .flat()
            .filter(({ file }) => unique.some(({ sha256 }) => sha256 === file.sha256));
        if (failed.length > 0) throw await downloadError(failed, this.folder, this.context);
        return files.map(file => this.#pathOf(file));
    }

    /** The hash is part of the name, so a verified file is never replaced by one with other content. */
    #pathOf({ path, sha256 }: ArchiveFile): string {
        return join(this.folder, `${sha256.slice(0, 16)}-${posix.basename(path)}`);
    }

    async #provide(files: readonly ArchiveFile[]): Promise<Attempt[]> {
        const failed: Attempt[] = [];
        let left = await this.#lacking(files);
        while (left.length > 0) {
            const wanted = left;
            left = await this.#connection(async () => {
                const locks = await Promise.all(wanted.map(file => this.#tryLock(file)));
                try {
                    failed.push(...(await this.#download(await this.#lacking(wanted.filter((_, at) => locks[at])))));
                } finally {
                    for (const lock of locks) lock?.close();
                }
                return wanted.filter((_, at) => !locks[at]);
            });
            if (left.length > 0) await delay(POLL, this.context.signal);
        }
        return failed;
    }

    /** undefined: another process is downloading the file. */
    async #tryLock(file: ArchiveFile): Promise<ProcessLock | undefined> {
        const name = `debian-${hashOf(this.#pathOf(file)).slice(0, 24)}`;
        await mkdir(join(this.folder, "locks"), { recursive: true });
        return tryLock(name, join(this.folder, "locks", name));
    }

    async #lacking(files: readonly ArchiveFile[]): Promise<ArchiveFile[]> {
        const lacking: ArchiveFile[] = [];
        for (const file of files) {
            const path = this.#pathOf(file);
            if (await isIntact(path, file)) await touch(path);
            else lacking.push(file);
        }
        return lacking;
    }

    async #download(files: readonly ArchiveFile[]): Promise<Attempt[]> {
        const { transport, mirrors, log, signal } = this.context;
        // a process that was killed may have left complete files
        let left = await this.#land(files);
        if (left.length === 0) return [];
        const attempts: Attempt[] = [];
        for (const mirror of await mirrors()) {
            signal?.throwIfAborted();
            const transfers = left.map(file => ({ ...file, to: `${this.#pathOf(file)}.part` }));
            let failures: Map<string, Failure>;
            try {
                failures = await transport(mirror, transfers, { log, signal });
            } finally {
                left = await this.#land(left);
            }
            attempts.push(...left.map(file => ({ file, mirror, ...(failures.get(file.path) ?? DAMAGED) })));
            if (left.length === 0 || attempts.some(({ kind }) => kind === "no-space")) break;
        }
        await handBack(this.folder);
        return attempts.filter(({ file }) => left.includes(file));
    }

    /** Gives the complete downloads their names and removes the others. Resolves to the files that are still missing. */
    async #land(files: readonly ArchiveFile[]): Promise<ArchiveFile[]> {
        const missing: ArchiveFile[] = [];
        for (const file of files) {
            const path = this.#pathOf(file);
            if (await isIntact(`${path}.part`, file)) {
                await renameWithRetry(`${path}.part`, path);
                await touch(path); // apt gives a file the mirror's date
            } else {
                await rm(`${path}.part`, { force: true });
                missing.push(file);
            }
        }
        return missing;
    }
}

async function touch(path: string): Promise<void> {
    const now = new Date();
    await utimes(path, now, now).catch(() => undefined); // a file of another user can be read all the same
}

async function isIntact(path: string, { bytes, sha256 }: ArchiveFile): Promise<boolean> {
    if ((await stat(path).catch(() => undefined))?.size !== bytes) return false;
    const hash = createHash("sha256");
    for await (const part of createReadStream(path, { highWaterMark: 1 << 20 })) hash.update(part as Buffer);
    return hash.digest("hex") === sha256;
}
