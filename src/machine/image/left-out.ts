/**
 * A site leaves out the chunks that hold only files of images that it does not offer. Nothing in the guest uses those
 * files, but root may list and read them. So the folders among them come from one small file, and every other block reads
 * as a line that says why.
 */
import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import type { LeftOutChunks } from "./image";
import { inflate } from "./deflate";

export const BLOCK_BYTES = 4096;
/** In `LeftOutChunks.blocks`, each block follows its number: 4 bytes, little endian. */
export const BLOCK_HEADER = 4;

/** 128 bytes, so that it fills a block. */
const FILLER = `${"This site leaves this file out: it belongs to an image in a pack that the site does not have.".padEnd(127)}\n`;

export class LeftOut {
    readonly #chunks: ReadonlySet<number>;
    #blocks: Promise<Map<number, Bytes>> | undefined;

    /** `readBlocks`: the content of the file `blocks`; called when it is first needed. */
    constructor(
        { ranges }: Pick<LeftOutChunks, "ranges">,
        private readonly chunkBytes: number,
        private readonly readBlocks: () => Promise<Bytes>,
    ) {
        this.#chunks = new Set(chunksIn(ranges));
    }

    has(chunk: number): boolean {
        return this.#chunks.has(chunk);
    }

    /** What the guest gets in place of the chunk. Rejects as `readBlocks` does. */
    async substitute(chunk: number): Promise<Bytes> {
        const blocks = await (this.#blocks ??= this.#load());
        const bytes = encodeText(FILLER.repeat(this.chunkBytes / FILLER.length));
        for (let at = 0; at < this.chunkBytes; at += BLOCK_BYTES) {
            const block = blocks.get((chunk * this.chunkBytes + at) / BLOCK_BYTES);
            if (block) bytes.set(block, at);
        }
        return bytes;
    }

    async #load(): Promise<Map<number, Bytes>> {
        const bytes = await inflate(await this.readBlocks());
        const view = new DataView(bytes.buffer, bytes.byteOffset);
        const blocks = new Map<number, Bytes>();
        for (let at = BLOCK_HEADER; at < bytes.byteLength; at += BLOCK_HEADER + BLOCK_BYTES)
            blocks.set(view.getUint32(at - BLOCK_HEADER, true), bytes.subarray(at, at + BLOCK_BYTES));
        return blocks;
    }
}

export const chunksIn = (ranges: LeftOutChunks["ranges"]): number[] =>
    ranges.flatMap(([first, count]) => Array.from({ length: count }, (_, index) => first + index));
