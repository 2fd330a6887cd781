/** The clusters' own bases in an image's folder: see machine/image/cluster-base.ts. */
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { clusterBase, DISK_INDEX, partsFolder } from "../../machine/image/cluster-base";
import type { ImageManifest } from "../../machine/image/image";

/** `checkpoint`: as `preparedPath` gives it. undefined: it has no base of its own. */
export async function clusterBaseIn(
    folder: string,
    image: ImageManifest,
    checkpoint: string,
): Promise<ImageManifest | undefined> {
    const index = join(folder, partsFolder(checkpoint), DISK_INDEX);
    return existsSync(index) ? clusterBase(image, await readFile(index, "utf8")) : undefined;
}

export async function clusterBaseIds(folder: string): Promise<string[]> {
    const names = await readdir(join(folder, "bases")).catch(() => []); // it has none
    return names.filter(name => name.endsWith(".json")).map(name => basename(name, ".json"));
}
