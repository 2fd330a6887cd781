/** Reads packs. Apart from their writer, so that only the VM's thread loads the zstd decoder. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { pointDamaged } from "../../errors";
import { PAGE_BYTES } from "../saved-state";
import { decodeFrame } from "../../image/zstd";
import { inflate } from "../../image/deflate";
import { DISK_ENTRY } from "./draft";
import type { OpenPoint } from "./open-checkpoint";
import { ZSTD_PART_PAGES } from "./page-pack";
import { unseal } from "./sealed";
import { KIND, kindOf, numberOf, type Source } from "./source";

/** `first`: the number of the first of these pages. */
export type PageVisitor = (first: number, pages: Bytes) => void;

/** No Deflate stream begins like this: it would be a stored block whose length contradicts its complement. */
const ZSTD_MAGIC = [0x28, 0xb5, 0x2f, 0xfd];

/** Visits stored pages, among them all that the state names. Rejects with "point.damaged". */
export async function readStoredPages({ record, state, read }: OpenPoint, visit: PageVisitor): Promise<void> {
    const wanted = storedNumbers(state.memory, state.disk);
    for (const { name, first } of record.packs)
        await readPack(
            name,
            await read(name),
            (from, pages) => wanted.subarray(first + from, first + from + pages).includes(1),
            (from, pages) => visit(first + from, pages),
        );
}

/** Visits each part that has a wanted page. Rejects with "point.damaged". */
export async function readPack(
    name: string,
    sealed: Bytes | undefined,
    isWanted: (first: number, pages: number) => boolean,
    visit: PageVisitor,
): Promise<void> {
    const file = sealed && (await unseal(sealed));
    if (!file) throw pointDamaged(`${name} is missing, altered or incomplete`);
    const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
    const parts = view.getUint32(0, true);
    let at = 4 + 8 * parts;
    for (let part = 0, first = 0; part < parts; part++) {
        const pages = view.getUint32(4 + 8 * part, true);
        const bytes = view.getUint32(8 + 8 * part, true);
        if (isWanted(first, pages)) visit(first, await decompress(file.subarray(at, at + bytes), pages));
        first += pages;
        at += bytes;
    }
}

async function decompress(part: Bytes, pages: number): Promise<Bytes> {
    const isZstd = ZSTD_MAGIC.every((byte, at) => part[at] === byte);
    if (isZstd && pages > ZSTD_PART_PAGES) throw pointDamaged("a part of a pack is too large");
    const size = pages * PAGE_BYTES;
    const raw = await (isZstd ? decodeFrame(part, size) : inflate(part)).catch((thrown: unknown) => {
        throw pointDamaged("a part of a pack cannot be decompressed", thrown);
    });
    if (raw.byteLength !== size) throw pointDamaged("a part of a pack has the wrong size");
    return raw;
}

/** 1 for each stored page that a state names. */
function storedNumbers(memory: Uint32Array, disk: Uint32Array): Uint8Array {
    const numbers: number[] = [];
    const note = (source: Source) => {
        if (kindOf(source) === KIND.stored) numbers.push(numberOf(source));
    };
    memory.forEach(note);
    for (let at = 2; at < disk.length; at += DISK_ENTRY) note(disk[at]!);
    const wanted = new Uint8Array(numbers.reduce((most, number) => Math.max(most, number), -1) + 1);
    for (const number of numbers) wanted[number] = 1;
    return wanted;
}
