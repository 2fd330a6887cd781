import type { GuestFiles } from "../agent/agent";
import { imageConfig, parseReply } from "./replies";

/** Where the engine keeps the images' configurations in the guest. */
const folder = "/var/lib/docker/image/overlay2/imagedb/content/";

/**
 * An image's instructions, first one first, and whether each made a layer. The API tells their sizes, but a layer can have
 * none: only the configuration in the engine's store tells an instruction without a layer from an empty one.
 */
export async function readInstructions(
    files: Pick<GuestFiles, "read">,
    imageId: string,
    signal?: AbortSignal,
): Promise<{ createdBy: string; empty: boolean }[]> {
    const path = folder + imageId.replace(":", "/");
    const { history } = parseReply(imageConfig, await files.read(path, { ...(signal ? { signal } : {}) }), path);
    return history.map(entry => ({ createdBy: entry.created_by, empty: entry.empty_layer }));
}
