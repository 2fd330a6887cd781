/**
 * A signature does not say that a list is current, and those of Debian's stable suites never expire. So a mirror could
 * serve an earlier point release, with its known vulnerabilities. Within a suite no version ever decreases, and each
 * point release raises that of base-files, so the pins show how new a list must be.
 */
import { DrydockError } from "../../../shared/errors";
import { compareVersions } from "../formats/deb-relations";
import type { SuiteLists, Versions } from "./debian";
import { pinnedPackages, type ImageLock } from "./lock";

function refuseOlder(pinned: Versions, offeredVersion: (name: string) => string | undefined): void {
    for (const [name, version] of Object.entries(pinned)) {
        const offered = offeredVersion(name);
        if (offered !== undefined && compareVersions(offered, version) < 0)
            throw new DrydockError(
                "image.mirror-outdated",
                `The Debian mirror is older than the pinned packages: it has ${name} ${offered}, and ${version} is pinned.`,
                "Try again when the mirror has been updated, or set another with DRYDOCK_DEBIAN_MIRROR.",
            );
    }
}

/** Throws "image.mirror-outdated". */
export const refuseOlderLists = (pinned: Versions, { packages }: SuiteLists): void =>
    refuseOlder(pinned, name => packages.get(name)?.version);

/** The kernel's package changes its name with its ABI, so it is compared under a fixed one. */
function comparable(debian: ImageLock["debian"]): Versions {
    const [kernel] = Object.values(debian.kernel);
    return { ...pinnedPackages({ debian }), ...(kernel && { "linux-image": kernel }) };
}

/** Throws "image.mirror-outdated". */
export function refuseOlderPins(before: ImageLock["debian"], after: ImageLock["debian"]): void {
    const offered = comparable(after);
    refuseOlder(comparable(before), name => offered[name]);
}
