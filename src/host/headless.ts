/** The guest without a browser: for exec, solve, the benchmark and the machine tests. */
import { pathToFileURL } from "node:url";
import type { DrydockError } from "../base/errors";
import { Store } from "../base/store";
import type { SetClock } from "../guest/clock";
import { openGuest, type Guest } from "../guest/guest";
import { withFrozen } from "../internet/frozen/with-frozen";
import { memoryStorage, type HubStorage } from "../internet/hub/storage";
import type { Bundle, Internet } from "../internet/internet";
import type { Mirror } from "../internet/mirror/mirror";
import { withMirror } from "../internet/mirror/with-mirror";
import { cannotBuild, type UnbuiltPack } from "../internet/packs/unbuilt";
import { createInternet } from "../internet/router";
import { createNodeMachine } from "../machine/emulator/node/start";
import type { MachineOptions } from "../machine/machine";
import { currentImage, type BuiltImage } from "./current-image";
import { createFileBundle } from "./file-bundle";
import { frozenCoursesInScope } from "./frozen/scope";
import { NativeMachine } from "../machine/native/native-machine";
import { tracedGuest } from "./trace/traced-guest";
import { stagesFolder } from "./cache";

export interface HeadlessOptions extends Omit<MachineOptions, "image"> {
    /** Whether other images may answer for those that are missing. Off when left out. */
    standIns?: boolean;
    /** Where pushed images are; give it to the next machine too, and they are there. */
    hub?: HubStorage;
    /** Without the emulator: see native-machine.ts. The options of the machine do not apply then. */
    native?: boolean;
    /** The current image when left out. */
    image?: BuiltImage;
    /** Builds a pack that a request needs, and resolves to an image that has it. Such requests fail when left out. */
    buildPack?: (pack: UnbuiltPack) => Promise<BuiltImage>;
    /** Answers for packages and images beyond the image's own. */
    mirror?: Mirror | undefined;
    /** Wraps the handler of the guest's requests. */
    watch?: (internet: Internet) => Internet;
    /** As in `GuestOptions`. */
    page?: string | undefined;
    setClock?: SetClock;
    signal?: AbortSignal;
}

/** By folder of checkpoints: the prebuilt one that they began with. A resumed VM uses its code too, as in the page. */
const preparedOf = new Map<string, string>();

/**
 * Boots the current image. Rejects with "image.missing" if none has been built. The caller closes the guest and stops
 * its machine.
 */
export async function openHeadless(options: HeadlessOptions = {}): Promise<Guest> {
    const {
        standIns = false,
        hub = memoryStorage(),
        native = false,
        page,
        signal,
        buildPack,
        mirror,
        watch = internet => internet,
        setClock,
        ...machineOptions
    } = options;
    const image = options.image ?? (await currentImage());
    const { folder } = image;
    const { pointsFolder, prepared, boot } = machineOptions;
    if (pointsFolder !== undefined && prepared !== undefined) preparedOf.set(pointsFolder, prepared);
    else if (pointsFolder !== undefined && typeof boot === "object")
        machineOptions.prepared = preparedOf.get(pointsFolder);
    let files = createFileBundle(folder);
    const bundle: Bundle = { open: (path, signal) => files.open(path, signal) };
    const shared = {
        standIns: new Store(standIns),
        report: (error: DrydockError) => console.error(`${error.message} ${error.advice}`),
    };
    const internet = createInternet(bundle, {
        ...shared,
        buildPack: buildPack
            ? async pack => void (files = createFileBundle((await buildPack(pack)).folder))
            : cannotBuild,
        hubStorage: async () => hub,
    });
    const courses = frozenCoursesInScope();
    const frozen = withFrozen(internet, { ...shared, bundle, courses: async () => courses });
    const machine = native
        ? new NativeMachine({ image, disks: stagesFolder() })
        : createNodeMachine({ ...machineOptions, image: { base: pathToFileURL(`${folder}/`).href } });
    try {
        const guest = await openGuest(machine, {
            internet: watch(withMirror(frozen, mirror)),
            signal,
            page,
            setClock,
        });
        return tracedGuest(guest, { manifest: image.manifest, native, prepared: machineOptions.prepared });
    } catch (thrown) {
        await machine.stop();
        throw thrown;
    }
}
