/** All images in the cache. Students' checkpoints need the bases of earlier ones, so they stay until they are pruned. */
import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { basesOf } from "../../machine/image/bare-base";
import { baseIdOf } from "../../machine/image/base";
import type { ImageManifest } from "../../machine/image/image";
import { parseManifest } from "../../machine/image/manifest";
import { imagesFolder } from "../../shared/node/cache";
import { clusterBaseIds } from "./cluster-bases";

export interface StoredImage {
    id: string;
    folder: string;
    /** When it last became current, in milliseconds since 1970. */
    used: number;
    /** When it was assembled. */
    created: number;
}

/** The most recently used first. */
export async function storedImages(): Promise<StoredImage[]> {
    const entries = await readdir(imagesFolder(), { withFileTypes: true }).catch(() => []); // none built yet
    const images = await Promise.all(
        entries
            .filter(entry => !entry.isFile() && !entry.name.endsWith(".part"))
            .map(async ({ name }) => {
                const folder = join(imagesFolder(), name);
                const found = await stat(folder).catch(() => undefined); // pruned meanwhile
                const manifest = await stat(join(folder, "image.json")).catch(() => found); // damaged
                return found ? [{ id: name, folder, used: found.mtimeMs, created: manifest!.mtimeMs }] : [];
            }),
    );
    return images.flat().sort((one, other) => other.used - one.used);
}

/** undefined: the folder holds no image that this version can read. */
export const manifestIn = (folder: string): Promise<ImageManifest | undefined> =>
    readFile(join(folder, "image.json"), "utf8")
        .then(parseManifest)
        .catch(() => undefined);

/** The ids by which checkpoints may name the bases of the image in `folder`. */
export async function namesOfBase(folder: string): Promise<string[]> {
    const manifest = await manifestIn(folder);
    return manifest ? [...basesOf(manifest).map(baseIdOf), manifest.id, ...(await clusterBaseIds(folder))] : [];
}
