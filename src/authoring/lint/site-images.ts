import { tagsOf } from "../../sandbox/internet/hub/blob-source";
import { bundledSource } from "../../sandbox/internet/hub/bundled-source";
import { familiar } from "../../sandbox/internet/hub/names";
import type { Bundle } from "../../sandbox/internet/internet";
import type { BundledImage } from "./lint";

/** Everything that the image build makes is for linux/amd64. */
export const builtImages = (refs: readonly string[]): BundledImage[] =>
    [...new Set(refs)].map(ref => ({ ref, architecture: "amd64" }));

/** What a VM image's engine and its Docker Hub have. */
export async function imagesIn(bundle: Bundle, preloaded: readonly { ref: string }[]): Promise<BundledImage[]> {
    const repositories = await bundledSource(bundle, "internet/hub").repositories();
    const pulled = [...repositories.values()].flatMap(repository =>
        tagsOf(repository).map(tag => `${familiar(repository.name)}:${tag}`),
    );
    return builtImages([...preloaded.map(({ ref }) => ref), ...pulled]);
}
