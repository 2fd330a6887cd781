/** How an image's files of precompiled code become modules. */
import * as v from "valibot";
import { decodeText } from "../../../shared/bytes/bytes";
import type { PrecompiledCode } from "../../image/image";
import type { ImageLoader } from "../../image/loader";
import { decodeFrame } from "../../image/zstd";
import type { CodeSource } from "./installer";

const keysSchema = v.array(v.array(v.string()));

/** Loads only the keys. */
export async function codeSources(
    loader: Pick<ImageLoader, "file">,
    { keys, modules }: PrecompiledCode,
): Promise<CodeSource[]> {
    const byModule = v.parse(keysSchema, JSON.parse(decodeText(await loader.file(keys))));
    return modules.map((file, at) => ({
        keys: byModule[at] ?? [],
        load: async () => WebAssembly.compile(await decodeFrame(await loader.file(file), file.rawBytes)),
    }));
}
