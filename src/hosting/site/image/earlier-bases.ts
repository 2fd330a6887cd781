/**
 * A VM that resumes on an earlier base has the layers that were unpacked into that base, and a pull finds them there. So
 * when a site gets a further pack, its earlier bases need the chunks that were left out for it.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { openDisk } from "../../../image/store/disk/image-disk";
import { manifestIn } from "../../../image/store/stored-images";
import { chunkPath } from "../../../machine/image/chunk-table";
import { chunksIn } from "../../../machine/image/left-out";
import { baseIdOf } from "../../../machine/image/base";
import { parseManifest } from "../../../machine/image/manifest";
import type { Content } from "../site-options";
import { unusedChunks } from "./left-out-layers";

export interface Completion {
    /** By path below vm/. */
    files: Map<string, Content>;
    /** Ids of the bases that may lack chunks, and that no image in `images` has. */
    incomplete: string[];
}

/** `manifests`: files of the site. `images`: folders of images. `layers`: the diff ids of the site's images. */
export async function completeBases(
    manifests: readonly string[],
    images: readonly string[],
    layers: ReadonlySet<string>,
): Promise<Completion> {
    const completion: Completion = { files: new Map(), incomplete: [] };
    const stored = await Promise.all(images.map(async folder => ({ folder, manifest: await manifestIn(folder) })));
    for (const file of manifests) {
        const published = await readFile(file, "utf8")
            .then(parseManifest)
            .catch(() => undefined); // no VM can resume on it
        if (!published?.disk.leftOut) continue;
        const id = baseIdOf(published);
        // the same manifest under its bare base's name, which lacks nothing
        if (published.bareBase && basename(file, ".json") === baseIdOf(published.bareBase)) continue;
        const sources = stored.filter(({ manifest }) => manifest && baseIdOf(manifest) === id);
        const source = sources.find(({ manifest }) => !manifest!.disk.leftOut) ?? sources[0];
        if (!source) {
            completion.incomplete.push(id);
            continue;
        }
        const disk = await openDisk(source.folder, source.manifest!);
        const unused = new Set((await unusedChunks(disk, layers)).chunks);
        const paths = chunksIn(published.disk.leftOut.ranges).flatMap(chunk =>
            unused.has(chunk) ? [] : chunkPath(disk.table.hash(chunk)!),
        );
        const here = paths.filter(path => existsSync(join(source.folder, path)));
        for (const path of here) completion.files.set(path, { file: join(source.folder, path) });
        if (here.length < paths.length) completion.incomplete.push(id);
    }
    return completion;
}
