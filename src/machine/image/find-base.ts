/** Finds the base that a checkpoint names, among those that a site serves. */
import { DrydockError } from "../../shared/errors";
import { pointOfOtherImage } from "../errors";
import { onBase } from "./bare-base";
import type { ImageManifest } from "./image";
import { refuseUnknownEmulator } from "./known-emulator";
import type { ImageLoader } from "./loader";

/** An imported checkpoint may name anything, and the id becomes part of an address. */
const PLAIN_ID = /^[\w-]+$/;

/** The site has the base, but this version cannot run it. */
const UNUSABLE = new Set(["image.wrong-format", "image.unknown-emulator"]);

/**
 * `id`: a base id, or the image id of a version 1 checkpoint. `current`: the site's image.json. Rejects with
 * "point.other-image" if the base is gone, and with "image.unreachable" if the site does not say.
 */
export async function findBase(
    loader: Pick<ImageLoader, "baseManifest">,
    current: ImageManifest,
    id: string,
): Promise<ImageManifest> {
    const own = onBase(current, id);
    if (own) return own;
    try {
        const served = PLAIN_ID.test(id) ? await loader.baseManifest(id) : undefined;
        const earlier = served && onBase(served, id);
        if (!earlier) throw pointOfOtherImage(id);
        refuseUnknownEmulator(earlier.emulator);
        return earlier;
    } catch (thrown) {
        throw thrown instanceof DrydockError && UNUSABLE.has(thrown.code) ? pointOfOtherImage(id, thrown) : thrown;
    }
}
