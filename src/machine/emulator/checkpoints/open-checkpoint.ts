/** Reads the files of a point for a machine that starts from it. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { pointDamaged, pointMissing, pointNewer } from "../../errors";
import type { DiskPages } from "./disk-pages";
import type { PointState } from "./draft";
import { readRecord, type PointRecord } from "./checkpoint-record";
import { readState } from "./state-file";

/** Endings of a point's files, which are named after its id. */
export const RECORD = ".point";
export const STATE = ".state";

export interface OpenPoint {
    record: PointRecord;
    state: PointState;
    read: ReadFile;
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
    return { record, state, read };
}
