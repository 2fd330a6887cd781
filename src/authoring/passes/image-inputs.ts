/** A lesson's images as inputs of its pass. They need no built image. */
import { currentImage } from "../../image/store/current-image";
import { originOf } from "../../image/store/image-origin";
import { withNeeds } from "../../image/builder/packs/list";
import { readBundleLock, withBundle } from "../../image/builder/pins/bundle-lock";
import { readLock, readWishes } from "../../image/builder/pins/lock";
import type { Pins } from "../../image/builder/pins/pins";
import { planImage } from "../../image/builder/plan";
import { silentReporter } from "../../image/builder/stage-runner/reporter";
import type { Inputs } from "./inputs";

/** The inputs of the core and these packs. */
export type ImageInputs = (packs: readonly string[]) => Inputs;

/** Not those that this computer has renewed after a point release: a record must mean the same everywhere. */
export async function repositoryPins(): Promise<Pins> {
    const [lock, wishes, bundle] = await Promise.all([readLock(), readWishes(), readBundleLock()]);
    return { wishes, bundle, lock: withBundle(lock, bundle) };
}

export async function sourceInputs(pins: Pins): Promise<ImageInputs> {
    const plan = await planImage({ report: silentReporter, signal: new AbortController().signal }, pins);
    return packs => Object.fromEntries(withNeeds(packs).map(name => [`pack ${name}`, plan.packs.get(name)!.stage.key]));
}

/** An image from `image use` was not built from these sources, so it counts as a whole. */
export async function imageInputs(): Promise<ImageInputs> {
    const image = await currentImage().catch(() => undefined); // none yet: it will be built from the sources
    const isTaken = image !== undefined && (await originOf(image.folder)) !== undefined;
    return isTaken ? () => ({ "downloaded image": image.id }) : sourceInputs(await repositoryPins());
}
