import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Bytes } from "../../shared/bytes/bytes";
import { findProgram } from "../../shared/node/debian-packages";
import { repack } from "../../machine/emulator/node/checkpoint-files";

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
    return repack(checkpoint, compress);
}
