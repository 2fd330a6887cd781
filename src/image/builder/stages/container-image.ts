/** An image's version and names, which the lock decides. */
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import type { Versions } from "../pins/debian";
import { debianRelease, refsOf, upstreamVersion, type ContainerImage } from "./container-images";
import type { Inputs } from "./inputs";

export const HUB = join(root, "vm-images/hub");

/** All names of an image, known before it is built. */
export const pinnedRefsOf = (image: ContainerImage, inputs: Pick<Inputs, "lock">): string[] =>
    refsOf(image, pinnedVersionOf(image, inputs));

export function pinnedVersionOf(image: ContainerImage, inputs: Pick<Inputs, "lock">): string | undefined {
    const pinned = pinnedFor(image.below ?? image.folder, inputs);
    const packaged = image.versionOf === undefined ? undefined : pinned[image.versionOf];
    if (packaged === undefined) return image.version;
    return image.folder === "debian" ? debianRelease(packaged) : upstreamVersion(packaged);
}

/** Versions of the packages that an image is made of. */
function pinnedFor(folder: string, { lock }: Pick<Inputs, "lock">): Versions {
    if (folder === "busybox") return { busybox: lock.debian.guest["busybox-static"]! };
    return folder === "debian" ? lock.debian.base : (lock.debian.images[folder] ?? {});
}
