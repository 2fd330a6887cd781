import { createHash } from "node:crypto";
import type { ImageManifest } from "../../machine/image/image";

/**
 * What a sandbox and its gateway must have in common. The preloaded images contain the build's CA and stand for its
 * catalogue; adding a pack changes neither.
 */
export const sandboxFingerprint = ({ preloaded }: Pick<ImageManifest, "preloaded">): string =>
    createHash("sha256")
        .update(preloaded.map(({ digest }) => digest).join())
        .digest("hex")
        .slice(0, 16);
