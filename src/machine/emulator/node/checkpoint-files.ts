/** Checkpoints as files, for the build and for sites. */
import { readFile } from "node:fs/promises";
import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { PAGE_BYTES } from "../saved-state";
import { DISK_ENTRY } from "../checkpoints/draft";
import { exportFiles, importFiles } from "../checkpoints/exported";
import { STATE } from "../checkpoints/open-checkpoint";
import { packPages, ZSTD_PART_PAGES } from "../checkpoints/page-pack";
import { PACK } from "../checkpoints/checkpoint-scan";
import { PointStore } from "../checkpoints/checkpoint-store";
import { seal } from "../checkpoints/sealed";
import { KIND, kindOf, numberOf } from "../checkpoints/source";
import { readState } from "../checkpoints/state-file";
import { readPack } from "../checkpoints/stored-pages";
import { FolderFiles } from "./folder-files";

/** `folder`: the machine's `pointsFolder`. */
export const exportCheckpoint = (folder: string, id: string): Promise<Blob> =>
    new PointStore(new FolderFiles(folder)).export(id);

/** The same checkpoint, with its pages compressed by `compress`, which writes zstd. */
export async function repack(checkpoint: Blob, compress: (raw: Bytes) => Promise<Bytes>): Promise<Blob> {
    const files = await importFiles(checkpoint);
    for (const file of files.filter(([name]) => name.endsWith(PACK))) {
        const parts: Bytes[] = [];
        await readPack(
            ...file,
            () => true,
            (_first, pages) => parts.push(pages),
        );
        file[1] = await seal(await packPages([concatBytes(parts)], compress, ZSTD_PART_PAGES));
    }
    return exportFiles(files);
}

/** A checkpoint takes a page from any chunk that was loaded and has the same bytes, whichever file they belong to. */
export async function chunksNamedBy(checkpoint: string, chunkBytes: number): Promise<number[]> {
    const parts = await importFiles(new Blob([(await readFile(checkpoint)) as Bytes]));
    const stateFile = parts.find(([name]) => name.endsWith(STATE))?.[1];
    const state = stateFile && (await readState(stateFile));
    if (typeof state !== "object") return []; // no VM can start from it
    const sources = [...state.memory, ...state.disk.filter((_, at) => at % DISK_ENTRY === DISK_ENTRY - 1)];
    const blocks = sources.filter(source => kindOf(source) === KIND.disk).map(numberOf);
    return blocks.map(block => Math.floor((block * PAGE_BYTES) / chunkBytes));
}
