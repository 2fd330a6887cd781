/** Sorts the records in a store into checkpoints that can be used and those that are set aside, with the files of each. */
import { decodeText } from "../../../shared/bytes/bytes";
import { RECORD, STATE } from "./open-checkpoint";
import type { PointFiles } from "./checkpoint-files";
import { readRecord, type PointRecord } from "./checkpoint-record";
import type { Unreadable } from "../../checkpoints";

export const TEXT = ".text";
export const PACK = ".pages";

export interface SetAsideFiles {
    id: string;
    why: Unreadable;
    /** All that it may need. */
    files: string[];
}

export interface Scan {
    records: PointRecord[];
    setAside: SetAsideFiles[];
}

/** The record last. */
export const filesOf = ({ id, packs }: PointRecord): string[] => [
    ...packs.map(({ name }) => name),
    id + STATE,
    id + TEXT,
    id + RECORD,
];

/** `sizes`: what `files` lists. */
export async function scanPoints(files: Pick<PointFiles, "read">, sizes: ReadonlyMap<string, number>): Promise<Scan> {
    const names = [...sizes.keys()];
    const scan: Scan = { records: [], setAside: [] };
    const sort = async (id: string): Promise<void> => {
        const file = await files.read(id + RECORD);
        if (!file?.byteLength) return; // a save that was cut off before it made a checkpoint
        const record = await readRecord(file);
        const isRead = typeof record === "object";
        if (isRead && record.id === id && filesOf(record).every(name => sizes.has(name)))
            return void scan.records.push(record);
        const text = decodeText(file);
        // damage may have hit the names of its packs, and any pack up to its own may be one of them
        const mayNeed = (name: string): boolean =>
            name.startsWith(`${id}.`) ||
            text.includes(name) ||
            (record === "damaged" && name.endsWith(PACK) && timeOf(name) <= timeOf(id));
        scan.setAside.push({ id, why: isRead ? "damaged" : record, files: names.filter(mayNeed) });
    };
    await Promise.all(names.filter(name => name.endsWith(RECORD)).map(name => sort(name.slice(0, -RECORD.length))));
    return scan;
}

/** An id begins with the time of its save. */
const timeOf = (name: string): number => Number.parseInt(name, 36);
