/** Writes a large file in the guest without its CPU touching the bytes: `dd` copies them from the staging area by DMA. */
import type { Agent } from "../../machine/agent/agent";
import { STAGING_BYTES, type Staging } from "../../machine/machine";
import type { Bytes } from "../../shared/bytes/bytes";
import { BLOCK, type BlockWriter, type Content } from "./erofs";
import { runScript } from "./guest-store";

const COPY = `read -r sectors </sys/block/sda/size
exec dd if=/dev/sda skip=$((sectors * 512 - ${STAGING_BYTES})) count="$3" of="$1" seek="$2" bs=1M status=none \\
    iflag=direct,skip_bytes,count_bytes oflag=direct,seek_bytes conv=notrunc`;

/** A guest has one staging area, so write one file at a time. */
export class StagedFile implements BlockWriter {
    #buffer: Bytes = new Uint8Array(STAGING_BYTES);
    /** Where the buffer belongs in the file, and how much of it is used. The first block comes last. */
    #start = BLOCK;
    #used = 0;
    #copying: Promise<unknown> = Promise.resolve();

    constructor(
        private readonly agent: Agent,
        private readonly staging: Staging,
        private readonly path: string,
        private readonly signal: AbortSignal,
    ) {}

    async add(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Content> {
        const start = this.#start + this.#used;
        for await (const piece of pieces)
            for (let done = 0; done < piece.length;) {
                if (this.#used === STAGING_BYTES) await this.#flush();
                const part = piece.subarray(done, done + STAGING_BYTES - this.#used);
                this.#buffer.set(part, this.#used);
                this.#used += part.length;
                done += part.length;
            }
        const size = this.#start + this.#used - start;
        this.#used += -this.#used & (BLOCK - 1);
        return { block: start / BLOCK, size };
    }

    async finish(firstBlock: Bytes): Promise<void> {
        await this.#copy(this.#buffer.subarray(0, this.#used), this.#start);
        await this.#copy(firstBlock, 0);
        await this.#copying;
    }

    /** Resolves when the guest no longer reads the staging area. */
    async settled(): Promise<void> {
        await Promise.allSettled([this.#copying]);
    }

    async #flush(): Promise<void> {
        await this.#copy(this.#buffer, this.#start);
        [this.#buffer, this.#start, this.#used] = [new Uint8Array(STAGING_BYTES), this.#start + STAGING_BYTES, 0];
    }

    /** Resolves once the copy has begun, so that the next buffer fills meanwhile. */
    async #copy(bytes: Bytes, offset: number): Promise<void> {
        await this.#copying;
        this.signal.throwIfAborted();
        const words = [this.path, String(offset), String(bytes.length)];
        this.staging.stage(bytes);
        this.#copying = runScript(this.agent, COPY, words);
        this.#copying.catch(() => undefined); // the next call reports it
    }
}
