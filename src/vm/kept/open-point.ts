/** Reads the files of a point for a machine that starts from it. */
import type { Bytes } from "../../base/bytes";
import { pointDamaged, pointMissing, pointNewer } from "../errors";
import type { DiskPages } from "./disk-pages";
import { DISK_ENTRY, type PointState } from "./draft";
import { readPack } from "./pack";
import { readRecord, type PointRecord } from "./point-record";
import { unseal } from "./sealed";
import { KIND, kindOf, numberOf, type Source } from "./source";
import { readState } from "./state-file";

/** Endings of a point's files, which are named after its id. */
export const RECORD = ".point";
export const STATE = ".state";

export interface OpenPoint {
    record: PointRecord;
    state: PointState;
    /**
     * Calls `visit` with stored pages, among them all that the state names: the number of the first, and their bytes.
     * Rejects with "point.damaged".
     */
    readPages(visit: (first: number, pages: Bytes) => void): Promise<void>;
    /** Copies of the disk's pages that are at hand. Left out where there are none. */
    readDiskPages?(visit: (pages: DiskPages) => void): Promise<void>;
}

type ReadFile = (name: string) => Promise<Bytes | undefined>;

/** Rejects with "point.missing", "point.newer" or "point.damaged". */
export async function openPoint(id: string, read: ReadFile): Promise<OpenPoint> {
    const file = await read(id + RECORD);
    if (!file) throw pointMissing(id);
    const record = await readRecord(file);
    if (record === "newer") throw pointNewer();
    if (record === "damaged") throw pointDamaged("its record cannot be read");
    const stateFile = await read(id + STATE);
    const state = stateFile ? await readState(stateFile) : "damaged";
    if (state === "newer") throw pointNewer();
    if (state === "damaged") throw pointDamaged("its state cannot be read");
    return { record, state, readPages: visit => readPages(record, state, read, visit) };
}

async function readPages(
    { packs }: PointRecord,
    { memory, disk }: PointState,
    read: ReadFile,
    visit: (first: number, pages: Bytes) => void,
): Promise<void> {
    const wanted = storedNumbers(memory, disk);
    for (const { name, first } of packs) {
        const file = await read(name);
        const pack = file && (await unseal(file));
        if (!pack) throw pointDamaged(`${name} is missing, altered or incomplete`);
        await readPack(
            pack,
            (from, pages) => wanted.subarray(first + from, first + from + pages).includes(1),
            (from, pages) => visit(first + from, pages),
        );
    }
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
