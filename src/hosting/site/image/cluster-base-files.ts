import { join } from "node:path";
import { clusterBaseIn } from "../../../image/store/cluster-bases";
import { openDisk } from "../../../image/store/disk/image-disk";
import { isClusterCheckpoint } from "../../../machine/image/bare-base";
import { basePath } from "../../../machine/image/base";
import { chunkPath } from "../../../machine/image/chunk-table";
import type { ImageManifest } from "../../../machine/image/image";
import type { Content } from "../site-options";

/** The manifests and disks of the clusters whose checkpoints are among `paths`. `published`: the site's image.json. */
export async function clusterBaseFiles(
    folder: string,
    published: ImageManifest,
    paths: readonly string[],
): Promise<Map<string, Content>> {
    const files = new Map<string, Content>();
    const copy = (path: string): void => void files.set(path, { file: join(folder, path) });
    for (const checkpoint of paths.filter(isClusterCheckpoint)) {
        const base = await clusterBaseIn(folder, published, checkpoint);
        if (!base) continue;
        files.set(basePath(base.id), `${JSON.stringify(base)}\n`);
        copy(base.disk.table.path);
        const { table } = await openDisk(folder, base);
        for (let chunk = 0; chunk < table.length; chunk++) {
            const hash = table.hash(chunk);
            if (hash !== undefined) copy(chunkPath(hash));
        }
    }
    return files;
}
