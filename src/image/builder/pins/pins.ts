/**
 * Which versions a build uses: those in the lock, as long as the mirrors have them. Debian's mirrors keep one version
 * of each package and replace it at point releases, every other month; a clone from before one could no longer be
 * built. In that case the build pins the mirror's current versions for this machine, in its cache, and says so; the
 * lock in the repository stays as it is.
 */
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readBundleLock, withBundle, writeBundleLock, type BundleItem, type BundleLock } from "./bundle-lock";
import { cacheFolder } from "../../../shared/node/cache";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import type { Debian } from "./debian";
import { refuseOlderPins } from "./downgrades";
import { differences, readLock, readWishes, saveLock, today, type ImageLock, type Wishes } from "./lock";
import { resolveDebian, resolveDebItem } from "./resolve-debian";
import { releaseOf } from "./pip";
import { is32BitWheel, resolveSizedWheels } from "./wheels";
import type { RunOptions } from "../stage-runner/program";
import { hashOf } from "../stage-runner/stage";

export interface Pins {
    wishes: Wishes;
    bundle: BundleLock;
    /** Includes the bundle's packages. */
    lock: ImageLock;
}

const NO_BUNDLE: BundleLock = { format: 1, items: [] };

/**
 * The file that replaces `pinned` on this machine; every clone of the same repository finds the same one. The lock and
 * each Debian package of the bundle have their own, so that changing the bundle leaves the other pins in force.
 */
const fileOf = (pinned: [ImageLock, BundleLock] | BundleItem): string =>
    join(cacheFolder(), "pins", `${hashOf(JSON.stringify(pinned)).slice(0, 20)}.json`);

/** A missing or unreadable file counts as none: the mirror is asked again. */
async function localLock(lock: ImageLock, bundle: BundleLock): Promise<ImageLock> {
    return (
        readLock(fileOf([lock, NO_BUNDLE]))
            // where earlier releases put it
            .catch(() => readLock(fileOf([lock, bundle])))
            .catch(() => lock)
    );
}

async function localItem(item: BundleItem): Promise<BundleItem> {
    return (await readBundleLock(fileOf(item)).catch(() => NO_BUNDLE)).items[0] ?? item;
}

/** The lock, or what this machine has pinned in its place. */
export async function readPins(): Promise<Pins> {
    const [lock, wishes, bundle] = await Promise.all([readLock(), readWishes(), readBundleLock()]);
    const items = await Promise.all(bundle.items.map(localItem));
    return { wishes, bundle, lock: withBundle(await localLock(lock, bundle), { ...bundle, items }) };
}

/**
 * Pins the current versions of `debian` for this machine. Resolves to the lines that say what differs from the lock.
 * Rejects with "image.mirror-outdated" if any of them is older than its pin.
 */
export async function renewPins(debian: Debian, context: RunOptions): Promise<string[]> {
    const [lock, wishes, bundle] = await Promise.all([readLock(), readWishes(), readBundleLock()]);
    const before = await localLock(lock, bundle);
    const packages = await resolveDebian(debian, wishes);
    refuseOlderPins(before.debian, packages);
    // the date is an input of both roots, so a new one rebuilds every container image
    const sameRoots = (["guest", "base"] as const).every(root =>
        isDeepStrictEqual(packages[root], before.debian[root]),
    );
    const present: ImageLock = { ...lock, date: sameRoots ? before.date : today(), debian: packages };
    const items: BundleItem[] = [];
    for (const item of bundle.items) {
        const renewed =
            item.kind === "deb"
                ? await resolveDebItem(debian, packages.base, item.name)
                : await with64BitWheels(item, wishes.wheels.python, context);
        if (renewed !== item)
            await replace(fileOf(item), path => writeBundleLock({ format: 1, items: [renewed] }, path));
        items.push(renewed);
    }
    await replace(fileOf([lock, NO_BUNDLE]), path => saveLock(present, path));
    return differences(withBundle(lock, bundle), withBundle(present, { ...bundle, items }));
}

/** Releases up to 1.1 pinned wheels for a 32-bit guest. Their versions stay. */
async function with64BitWheels(item: BundleItem, python: string, context: RunOptions): Promise<BundleItem> {
    if (item.kind !== "wheel" || !item.wheels.some(is32BitWheel)) return item;
    const requirements = ["--no-deps", ...item.wheels.map(releaseOf)];
    return { ...item, wheels: await resolveSizedWheels({ python, requirements }, context) };
}

async function replace(file: string, write: (path: string) => Promise<void>): Promise<void> {
    const temporary = `${file}.${process.pid}.part`;
    await mkdir(dirname(file), { recursive: true });
    await write(temporary);
    await renameWithRetry(temporary, file);
}
