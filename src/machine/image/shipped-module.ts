/** A shipped module's file is a row of zstd frames. One frame would leave the decoder's memory as large as the module. */
import type { Bytes } from "../../shared/bytes/bytes";
import type { ShippedModule } from "./image";
import { decodeFrame } from "./zstd";

/** The name of the one that every machine loads. */
export const SYSTEM_MODULE = "system";

/** What each frame but the last unpacks to. */
export const FRAME_BYTES = 2 << 20;

export async function unpackModule({ frames, bytes }: ShippedModule, file: Bytes): Promise<Bytes> {
    const module = new Uint8Array(bytes);
    let from = 0;
    for (const [index, size] of frames.entries()) {
        const to = index * FRAME_BYTES;
        module.set(await decodeFrame(file.subarray(from, (from += size)), Math.min(FRAME_BYTES, bytes - to)), to);
        // this is the guest's thread
        await new Promise(resolve => setTimeout(resolve));
    }
    return module;
}
