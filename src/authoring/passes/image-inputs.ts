/** The parts of the VM image as inputs. They need no built image. */
import { currentImage } from "../../image/store/current-image";
import { originOf } from "../../image/store/image-origin";
import { ADDED_IMAGES } from "../../image/builder/packs/list";
import { readBundleLock, withBundle } from "../../image/builder/pins/bundle-lock";
import { readLock, readWishes } from "../../image/builder/pins/lock";
import type { Pins } from "../../image/builder/pins/pins";
import { planImage } from "../../image/builder/plan";
import type { ContainerImage } from "../../image/builder/stages/container-images";
import { silentReporter } from "../../image/builder/stage-runner/reporter";
import type { Stage } from "../../image/builder/stage-runner/stage";
import { VM, type Inputs } from "./inputs";

export const imageInput = ({ folder }: Pick<ContainerImage, "folder">): string => `image ${folder}`;
export const indexInput = (index: string): string => `index ${index}`;
export const ADDED_INPUT = imageInput({ folder: ADDED_IMAGES });

/** The images on the disk count one by one, the CA is random, and the BIOS is the host's. */
const NOT_COUNTED = new Set(["preloaded", "trust", "bios"]);

/** Not those that this computer has renewed after a point release: a record must mean the same everywhere. */
export async function repositoryPins(): Promise<Pins> {
    const [lock, wishes, bundle] = await Promise.all([readLock(), readWishes(), readBundleLock()]);
    return { wishes, bundle, lock: withBundle(lock, bundle) };
}

/** Every container image and index, and the parts of the guest. */
export async function sourceInputs(pins: Pins): Promise<Inputs> {
    const plan = await planImage({ report: silentReporter, signal: new AbortController().signal }, pins);
    const { disk, snapshot, rehearsal } = await plan.base([]);
    const parts = (prefix: string, stages: readonly Stage[]) =>
        stages
            .filter(({ name }) => !NOT_COUNTED.has(name))
            .map(({ name, ownKey }) => [`${prefix} ${name.replace(/^guest-/, "")}`, ownKey] as const);
    return Object.fromEntries([
        ...[...plan.images].map(([image, { key }]) => [imageInput(image), key] as const),
        ...Object.entries(plan.indexes).map(([index, { key }]) => [indexInput(index), key] as const),
        [ADDED_INPUT, plan.packs.get(ADDED_IMAGES)!.stage.key],
        ...parts("guest", [disk, ...disk.needs]),
        ...parts(VM, [snapshot, rehearsal, ...snapshot.needs.filter(stage => stage !== disk)]),
    ]);
}

/** An image from `image use` was not built from these sources, so it counts as a whole. */
export async function imageInputs(): Promise<Inputs> {
    const image = await currentImage().catch(() => undefined); // none yet: it will be built from the sources
    const isTaken = image !== undefined && (await originOf(image.folder)) !== undefined;
    return isTaken ? { "downloaded image": image.id } : sourceInputs(await repositoryPins());
}
