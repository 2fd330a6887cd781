/** For the build: moves what a checkpoint has written into the disk of a new base, and leaves it only its memory. */
import { concatBytes, encodeText, toHex, type Bytes } from "../../../shared/bytes/bytes";
import { HASH_BYTES } from "../../image/chunk-table";
import { PACK_INDEX } from "../../image/cluster-base";
import { sha256 } from "../../image/digest";
import type { ImageFile } from "../../image/image";
import { Overlay } from "../disk/overlay";
import { PAGE_BYTES } from "../saved-state";
import { writeRecord } from "./checkpoint-record";
import { PACK } from "./checkpoint-scan";
import type { PackUse } from "./draft";
import { exportFiles } from "./exported";
import { RECORD, STATE, type OpenPoint } from "./open-checkpoint";
import { packPages, ZSTD_PART_PAGES } from "./page-pack";
import { placePoint } from "./place-checkpoint";
import { seal } from "./sealed";
import { KIND, SAME, sourceOf, ZERO, type Source } from "./source";
import { writeState } from "./state-file";
import { readStoredPages } from "./stored-pages";

/** 32 MB. A VM unpacks one pack while the next ones download, and hashing a pack copies it. */
const PACK_PAGES = 4 * ZSTD_PART_PAGES;

/** Of the base that the checkpoint is on. */
export interface BaseDisk {
    table: Uint8Array;
    chunkBytes: number;
    loadChunk: (chunk: number) => Promise<Uint8Array>;
}

export interface SeparatedFiles {
    /** `bytes`: not compressed. */
    writeChunk(hash: string, bytes: Bytes): Promise<void>;
    /** Resolves to the id of the base with this chunk table. */
    writeTable(table: Bytes): Promise<string>;
    writePack(name: string, bytes: Bytes): Promise<void>;
    compress: (raw: Bytes) => Promise<Bytes>;
}

/** Resolves to the new checkpoint's file, which only lists its packs. */
export async function separateDisk(
    point: OpenPoint,
    base: BaseDisk,
    files: SeparatedFiles,
    pagesPerPack = PACK_PAGES,
): Promise<Blob> {
    const { record, state } = point;
    if (record.onSnapshot) throw new Error("only a VM that booted cold can get a base of its own");
    const memory = new Uint8Array(state.memory.length * PAGE_BYTES);
    const overlay = new Overlay();
    await placePoint(
        state,
        { ...base, readPages: visit => readStoredPages(point, visit), copied: () => undefined },
        { memory, writeDisk: (start, bytes) => overlay.write(start, bytes) },
    );
    const image = await files.writeTable(await writeDisk(overlay, base, files));
    const { sources, pages } = storeAll(state.memory, memory);
    const packs: PackUse[] = [];
    const listed: Record<string, ImageFile> = {};
    for (let first = 0; first < pages.length; first += pagesPerPack) {
        const own = pages.slice(first, first + pagesPerPack);
        const pack = await seal(await packPages([concatBytes(own)], files.compress, ZSTD_PART_PAGES));
        const hash = toHex(await sha256(pack));
        const name = `${record.id}-${hash.slice(0, 16)}${PACK}`;
        const path = `part-${hash}`; // see `isContentAddressed`
        await files.writePack(path, pack);
        packs.push({ name, first, pages: own.length });
        listed[name] = { path, bytes: pack.byteLength, sha256: hash };
    }
    return exportFiles([
        [PACK_INDEX, encodeText(JSON.stringify(listed))],
        [record.id + STATE, await writeState({ devices: state.devices, memory: sources, disk: new Uint32Array() })],
        [record.id + RECORD, await writeRecord({ ...record, image, packs })],
    ]);
}

/** Resolves to the new chunk table. */
async function writeDisk(overlay: Overlay, base: BaseDisk, files: SeparatedFiles): Promise<Bytes> {
    const { chunkBytes, loadChunk } = base;
    const table = new Uint8Array(base.table);
    for (let chunk = 0; chunk * HASH_BYTES < table.length; chunk++) {
        if (overlay.isClean(chunk * chunkBytes, chunkBytes)) continue;
        const bytes = new Uint8Array(await loadChunk(chunk));
        overlay.apply(chunk * chunkBytes, bytes);
        const hash = table.subarray(chunk * HASH_BYTES, (chunk + 1) * HASH_BYTES).fill(0);
        if (bytes.every(byte => byte === 0)) continue;
        hash.set((await sha256(bytes)).subarray(0, HASH_BYTES));
        await files.writeChunk(toHex(hash), bytes);
    }
    return table;
}

/** Also the pages that came from the disk: their blocks may have changed, and whole chunks would be more to download. */
function storeAll(before: Uint32Array, memory: Bytes): { sources: Uint32Array<ArrayBuffer>; pages: Bytes[] } {
    const pages: Bytes[] = [];
    const renumbered = new Map<Source, Source>([SAME, ZERO].map(source => [source, source]));
    const sources = before.map((source, page) => {
        if (!renumbered.has(source)) {
            renumbered.set(source, sourceOf(KIND.stored, pages.length));
            pages.push(memory.subarray(page * PAGE_BYTES, (page + 1) * PAGE_BYTES));
        }
        return renumbered.get(source)!;
    });
    return { sources, pages };
}
