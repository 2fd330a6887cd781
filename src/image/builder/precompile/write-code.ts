/** The recorded pages as files of an image. */
import { availableParallelism } from "node:os";
import { encodeText } from "../../../shared/bytes/bytes";
import { inParallel } from "../../../shared/async/parallel";
import type { PrecompiledCode } from "../../../machine/image/image";
import { FIRST_INDEX, writeModule, type RecordedPage } from "../../../machine/emulator/node/precompile";
import { compressZstd } from "../formats/compression";
import { addBytes } from "../formats/manifest-files";

/** Of v86's modules in one file. The VM's thread unpacks a file at once, and the guest waits meanwhile. */
const FILE_BYTES = 4_000_000;

/** Level 19 makes it a tenth smaller, in several times as long. */
const LEVEL = 17;

/** The pages get the table indexes from `first` on. */
export async function writeCode(
    folder: string,
    pages: readonly RecordedPage[],
    first = FIRST_INDEX,
): Promise<PrecompiledCode> {
    const groups: { first: number; pages: RecordedPage[]; bytes: number }[] = [];
    pages.forEach((page, at) => {
        if ((groups.at(-1)?.bytes ?? Infinity) + page.module.length > FILE_BYTES)
            groups.push({ first: first + at, pages: [], bytes: 0 });
        groups.at(-1)!.pages.push(page);
        groups.at(-1)!.bytes += page.module.length;
    });
    const modules = await inParallel(availableParallelism(), groups, async group => {
        const module = writeModule(group.pages, group.first);
        return { ...(await addBytes(folder, await compressZstd(module, LEVEL), "code.zst")), rawBytes: module.length };
    });
    const keys = groups.map(group => group.pages.map(page => page.key));
    return { keys: await addBytes(folder, encodeText(JSON.stringify(keys)), "code-keys.json"), modules };
}
