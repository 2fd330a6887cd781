import type { Linked } from "../../../machine/cpu/linking/link";
import { CPU_VERSION } from "../../../machine/cpu/linking/version";
import type { ShippedModule } from "../../../machine/image/image";
import { FRAME_BYTES } from "../../../machine/image/shipped-module";
import { compressZstd } from "../formats/compression";
import { addBytes } from "../formats/manifest-files";

/** Higher ones take twice as long for 3 %. */
const LEVEL = 16;

/** Writes its file into an image's folder, and returns its entry for the manifest. */
export async function addModule(
    folder: string,
    { module, summary }: Linked,
    about: Pick<ShippedModule, "name" | "images" | "pack">,
    level = LEVEL,
): Promise<ShippedModule> {
    const frames: Uint8Array[] = [];
    for (let at = 0; at < module.length; at += FRAME_BYTES)
        frames.push(await compressZstd(module.subarray(at, at + FRAME_BYTES), level));
    const file = await addBytes(folder, Buffer.concat(frames), `${about.name}-module.zst`);
    return { ...about, ...summary, file, frames: frames.map(({ length }) => length), cpu: CPU_VERSION };
}
