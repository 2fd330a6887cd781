/** Cuts a disk into chunks named after their content, and compresses each chunk once for all images on this machine. */
import { createHash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { link, mkdir, open, readdir, rm, stat, writeFile, copyFile, type FileHandle } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { inParallel } from "../../../shared/async/parallel";
import { cacheFolder } from "../../../shared/node/cache";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { compressZstd } from "./compression";

export const HASH_BYTES = 16;

/** A block that the guest wrote. */
export interface ChangedBlock {
    offset: number;
    bytes: Uint8Array;
}

export interface ChunkPlan {
    /** 16 bytes for each chunk; all zeros for a chunk of zeros. */
    table: Buffer;
    /** Hash in hex -> number of a chunk with this content. */
    contents: Map<string, number>;
}

/** A disk image with the guest's blocks on top. */
export class LayeredDisk {
    #changes = new Map<number, ChangedBlock[]>();
    #last: { chunk: number; content: Buffer } | undefined;

    private constructor(
        readonly file: FileHandle,
        readonly bytes: number,
        readonly chunkBytes: number,
        changes: readonly ChangedBlock[],
        private readonly fileBytes: number,
    ) {
        for (const change of changes) {
            const last = Math.floor((change.offset + change.bytes.length - 1) / chunkBytes);
            for (let chunk = Math.floor(change.offset / chunkBytes); chunk <= last; chunk++) {
                const list = this.#changes.get(chunk) ?? [];
                list.push(change);
                this.#changes.set(chunk, list);
            }
        }
    }

    /** `bytes`: the disk's size, if the file ends before the disk does. The rest is zeros. */
    static async open(
        path: string,
        chunkBytes: number,
        changes: readonly ChangedBlock[] = [],
        bytes?: number,
    ): Promise<LayeredDisk> {
        const { size } = await stat(path);
        if ((bytes ?? size) % chunkBytes !== 0) throw new Error(`${path} is not a whole number of chunks`);
        return new LayeredDisk(await open(path, "r"), bytes ?? size, chunkBytes, changes, size);
    }

    /** False for a chunk that is certainly all zeros. */
    mayHoldData(chunk: number): boolean {
        return chunk * this.chunkBytes < this.fileBytes || this.#changes.has(chunk);
    }

    /** Bytes from within one chunk. */
    async readBytes(offset: number, length: number): Promise<Buffer> {
        const chunk = Math.floor(offset / this.chunkBytes);
        const last = this.#last?.chunk === chunk ? this.#last : { chunk, content: await this.read(chunk) };
        this.#last = last;
        return last.content.subarray(offset % this.chunkBytes, (offset % this.chunkBytes) + length);
    }

    /** One chunk. The buffer belongs to the caller. */
    async read(chunk: number): Promise<Buffer> {
        const start = chunk * this.chunkBytes;
        const content = Buffer.alloc(this.chunkBytes);
        await this.file.read(content, 0, this.chunkBytes, start);
        for (const { offset, bytes } of this.#changes.get(chunk) ?? []) {
            const from = Math.max(offset, start);
            const to = Math.min(offset + bytes.length, start + this.chunkBytes);
            content.set(bytes.subarray(from - offset, to - offset), from - start);
        }
        return content;
    }

    close(): Promise<void> {
        return this.file.close();
    }
}

const isZero = (bytes: Buffer): boolean => bytes.equals(zeros(bytes.length));
let zeroBlock = Buffer.alloc(0);
const zeros = (length: number): Buffer =>
    zeroBlock.length === length ? zeroBlock : (zeroBlock = Buffer.alloc(length));

/** Reads the whole disk. */
export async function planChunks(disk: LayeredDisk, signal?: AbortSignal): Promise<ChunkPlan> {
    const count = disk.bytes / disk.chunkBytes;
    const table = Buffer.alloc(count * HASH_BYTES);
    const contents = new Map<string, number>();
    for (let chunk = 0; chunk < count; chunk++) {
        signal?.throwIfAborted();
        if (!disk.mayHoldData(chunk)) continue;
        const content = await disk.read(chunk);
        if (isZero(content)) continue;
        const hash = createHash("sha256").update(content).digest().subarray(0, HASH_BYTES);
        hash.copy(table, chunk * HASH_BYTES);
        contents.set(hash.toString("hex"), chunk);
    }
    return { table, contents };
}

/**
 * Where the compressed chunk with this hash is kept. Levels do not mix: quickly compressed chunks never get into a base
 * that is meant to be published.
 */
export const pooledChunk = (hash: string, level: number): string =>
    join(cacheFolder(), "chunks", `zstd-${level}`, hash.slice(0, 2), `${hash}.zst`);

/** Path of the chunk in an image's folder. */
export const chunkPath = (hash: string): string => `disk/${hash.slice(0, 2)}/${hash}.zst`;

/** Compresses the chunks that the pool lacks. Twice as many at a time as there are threads keep those from waiting for the disk. */
export async function fillPool(
    disk: Pick<LayeredDisk, "read">,
    plan: Pick<ChunkPlan, "contents">,
    level: number,
    context: { signal?: AbortSignal; progress(text: string): void },
): Promise<void> {
    const missing = [...plan.contents].filter(([hash]) => !existsSync(pooledChunk(hash, level)));
    let done = 0;
    await inParallel(2 * availableParallelism(), missing, async ([hash, chunk]) => {
        context.signal?.throwIfAborted();
        if (done++ % 100 === 0) context.progress(`compressing the disk, ${done - 1} of ${missing.length} chunks`);
        const to = pooledChunk(hash, level);
        const part = `${to}.${randomUUID()}.part`;
        await mkdir(dirname(to), { recursive: true });
        try {
            await writeFile(part, await compressZstd(await disk.read(chunk), level));
            await renameWithRetry(part, to);
        } catch (thrown) {
            await rm(part, { force: true });
            throw thrown;
        }
    });
}

/** Puts the chunks of a plan into an image's folder, sharing files with the pool. */
export async function placeChunks(plan: Pick<ChunkPlan, "contents">, level: number, folder: string): Promise<void> {
    for (const hash of plan.contents.keys()) {
        const to = join(folder, chunkPath(hash));
        await mkdir(dirname(to), { recursive: true });
        await share(pooledChunk(hash, level), to);
    }
}

/** Links a folder under a second name, file by file. */
export async function shareFolder(from: string, to: string): Promise<void> {
    await mkdir(to, { recursive: true });
    for (const entry of await readdir(from, { withFileTypes: true }))
        await (entry.isDirectory() ? shareFolder : share)(join(from, entry.name), join(to, entry.name));
}

/** Links a file under a second name; copies it if the file system has no links. */
export async function share(from: string, to: string): Promise<void> {
    try {
        await link(from, to);
    } catch (thrown) {
        if ((thrown as NodeJS.ErrnoException).code === "EEXIST") return;
        await copyFile(from, to);
    }
}
