/** A large cluster's prebuilt checkpoint names a base of its own and lists its packs: see image/cluster-base.ts. */
import pLimit from "p-limit";
import { partsFolder } from "../../image/cluster-base";
import type { ImageLoader } from "../../image/loader";
import type { LoadProgress } from "./load-progress";
import type { PreparedPoint } from "./machine-checkpoints";
import { settled, valueOf } from "./settled";

/** They are unpacked in order, and the page needs connections too. */
const PACKS_AT_ONCE = 3;

/** Starts to download the packs that the checkpoint at `path` lists. Reading one rejects as `ImageLoader.file` does. */
export function withPacks(
    point: PreparedPoint,
    path: string,
    loader: Pick<ImageLoader, "file">,
    progress: Pick<LoadProgress, "track">,
): PreparedPoint {
    const limit = pLimit(PACKS_AT_ONCE);
    const packs = new Map(
        Object.entries(point.listedPacks ?? {}).map(([name, listed]) => {
            const file = { ...listed, path: partsFolder(path) + listed.path };
            const onProgress = progress.track(file);
            return [name, settled(limit(() => loader.file(file, onProgress)))];
        }),
    );
    return { ...point, read: name => packs.get(name)?.then(valueOf) ?? point.read(name) };
}
