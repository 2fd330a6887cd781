import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { concatBytes, type Bytes } from "../../base/bytes";
import { findProgram } from "../../host/debian-packages";
import { exportFiles, importFiles } from "../../vm/kept/exported";
import { packPages, ZSTD_PART_PAGES } from "../../vm/kept/pack";
import { PACK } from "../../vm/kept/point-scan";
import { seal } from "../../vm/kept/sealed";
import { readPack } from "../../vm/kept/stored-pages";

/** The same checkpoint with its pages in zstd, which browsers cannot write. Unchanged on a computer without zstd. */
export async function recompress(checkpoint: Blob, signal?: AbortSignal): Promise<Blob> {
    const zstd = findProgram("zstd");
    if (!zstd) return checkpoint;
    const compress = async (raw: Bytes): Promise<Bytes> => {
        const running = promisify(execFile)(zstd, ["-19", "-c"], { encoding: "buffer", maxBuffer: Infinity, signal });
        // if the pipe breaks, the exit status says why
        running.child.stdin!.on("error", () => undefined).end(raw);
        return new Uint8Array((await running).stdout);
    };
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
