/** Puts a point's pages and blocks in place, in a machine that has just been restored from the snapshot. */
import { inParallel } from "../../../shared/async/parallel";
import { SECTOR_BYTES } from "../disk/overlay";
import { pointDamaged } from "../../errors";
import { PAGE_BYTES } from "../saved-state";
import { DISK_ENTRY, type PointState } from "./draft";
import { KIND, kindOf, numberOf, SAME, type Source } from "./source";
import type { PageVisitor } from "./stored-pages";

export interface PlaceFrom {
    /** The chunk of the image's disk. */
    loadChunk(chunk: number): Promise<Uint8Array>;
    chunkBytes: number;
    readPages(visit: PageVisitor): Promise<void>;
    /** A page of the image's disk, if there is a copy of it. */
    copied(number: number): Uint8Array | undefined;
}

export interface PlaceIn {
    /** The guest's memory, as the snapshot has it. */
    memory: Uint8Array;
    writeDisk(start: number, bytes: Uint8Array): void;
}

/** As many as a browser asks one server for; more would only wait, and hold memory. */
export const CHUNKS_AT_ONCE = 6;

const ZEROS = new Uint8Array(PAGE_BYTES);

type Put = (page: Uint8Array) => void;

/** Returns the numbers of the memory's pages that have changed. */
export async function placePoint({ memory, disk }: PointState, from: PlaceFrom, into: PlaceIn): Promise<number[]> {
    const changed: number[] = [];
    const puts: [Source, Put][] = [];
    memory.forEach((source, page) => {
        if (source === SAME) return;
        changed.push(page);
        puts.push([source, bytes => into.memory.set(bytes, page * PAGE_BYTES)]);
    });
    for (let at = 0; at < disk.length; at += DISK_ENTRY) {
        const [block, sectors, source] = disk.subarray(at, at + DISK_ENTRY) as unknown as [number, number, Source];
        puts.push([source, bytes => writeSectors(block * PAGE_BYTES, sectors, bytes, into)]);
    }
    // the snapshot's pages are copied out before any of them is written over
    const inPlace = (number: number) => into.memory.slice(number * PAGE_BYTES, (number + 1) * PAGE_BYTES);
    const moved = puts
        .filter(([source]) => kindOf(source) === KIND.snapshot)
        .map(([source, put]) => [inPlace(numberOf(source)), put] as const);
    for (const [page, put] of moved) put(page);

    const inPacks = new Map<number, Put[]>();
    const inChunks = new Map<number, [at: number, Put][]>();
    for (const [source, put] of puts) {
        const number = numberOf(source);
        if (kindOf(source) === KIND.zero) put(ZEROS);
        else if (kindOf(source) === KIND.stored) {
            const wanted = inPacks.get(number) ?? [];
            inPacks.set(number, wanted);
            wanted.push(put);
        } else if (kindOf(source) === KIND.disk) {
            const copy = from.copied(number);
            if (copy) {
                put(copy);
                continue;
            }
            const at = number * PAGE_BYTES;
            const chunk = Math.floor(at / from.chunkBytes);
            const wanted = inChunks.get(chunk) ?? [];
            inChunks.set(chunk, wanted);
            wanted.push([at - chunk * from.chunkBytes, put]);
        }
    }
    // each part is placed as it is decompressed: all of them together may be a gigabyte
    await from.readPages((first, pages) => {
        for (let at = 0, number = first; at < pages.byteLength; at += PAGE_BYTES, number++) {
            for (const put of inPacks.get(number) ?? []) put(pages.subarray(at, at + PAGE_BYTES));
            inPacks.delete(number);
        }
    });
    if (inPacks.size > 0) throw pointDamaged("it names pages that it does not have");
    await inParallel(CHUNKS_AT_ONCE, [...inChunks], async ([chunk, wanted]) => {
        const bytes = await from.loadChunk(chunk);
        for (const [at, put] of wanted) put(bytes.subarray(at, at + PAGE_BYTES));
    });
    return changed;
}

/** `sectors`: a bit for each that has been written; the others stay as the image has them. */
function writeSectors(start: number, sectors: number, bytes: Uint8Array, { writeDisk }: PlaceIn): void {
    if (sectors === 0xff) return writeDisk(start, bytes);
    for (let at = 0; at < PAGE_BYTES; at += SECTOR_BYTES)
        if (sectors & (1 << (at / SECTOR_BYTES))) writeDisk(start + at, bytes.subarray(at, at + SECTOR_BYTES));
}
