import type { Bytes } from "../../../shared/bytes/bytes";
import type { NamedFile } from "./exported";
import type { PointLabel } from "../../checkpoints";

/** A part of what is stored: the pages from number `first` on are those of a pack. */
export interface PackUse {
    /** The name of the pack's file. */
    name: string;
    first: number;
    pages: number;
}

/** The number of the first page after these packs. */
export function endOf(packs: readonly PackUse[]): number {
    const last = packs.at(-1);
    return last ? last.first + last.pages : 0;
}

/** A machine at one moment, without the contents of its pages. */
export interface PointState {
    /** v86's state without the memory. */
    devices: Bytes;
    /** The `Source` of each page of the guest's memory. */
    memory: Uint32Array<ArrayBuffer>;
    /** What the guest has written to its disk: for each block its number, a bit for each sector written, its `Source`. */
    disk: Uint32Array<ArrayBuffer>;
}

export const DISK_ENTRY = 3;

/** A point that is to be written. */
export interface PointDraft {
    label: PointLabel;
    page: string;
    /** Id of the base. */
    image: string;
    /** MB of the guest's memory. */
    memory: number;
    /** Whether it is what differs from the snapshot, or from empty memory. */
    onSnapshot: boolean;
    state: PointState;
    /** What earlier saves have stored and this point may use. */
    packs: PackUse[];
    /** The files of those packs that came with a prebuilt checkpoint, and may not be stored yet. */
    prebuilt?: NamedFile[];
    /** The pages that are new, numbered from behind the last pack on. */
    contents: Bytes[];
}
