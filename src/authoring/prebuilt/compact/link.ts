import { randomUUID } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { share, shareFolder } from "../../../image/builder/formats/chunks";
import type { BuiltImage } from "../../../image/store/current-image";
import { basePath } from "../../../machine/image/base";
import { clusterBase, DISK_INDEX, partsFolder } from "../../../machine/image/cluster-base";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { COMPACTED } from "./compact";

/**
 * Puts the output of `compactCluster` in place of the checkpoint at `path`. The image may be in service, so each file comes
 * after those that it names. `DISK_INDEX` is last, and shows that all is there.
 */
export async function linkCompacted(output: string, { folder, manifest }: BuiltImage, path: string): Promise<void> {
    const replace = async (to: string, content: Uint8Array | string): Promise<void> => {
        const part = join(folder, `.${randomUUID()}.part`);
        await writeFile(part, content);
        await mkdir(dirname(join(folder, to)), { recursive: true });
        await renameWithRetry(part, join(folder, to));
    };
    const parts = join(folder, partsFolder(path));
    for (const name of ["disk", "files"]) await shareFolder(join(output, name), join(folder, name));
    await shareFolder(join(output, COMPACTED.packs), parts);
    const base = clusterBase(manifest, await readFile(join(output, DISK_INDEX), "utf8"));
    await replace(basePath(base.id), `${JSON.stringify(base)}\n`);
    await replace(path, await readFile(join(output, COMPACTED.checkpoint)));
    await share(join(output, DISK_INDEX), join(parts, DISK_INDEX));
}
