/** The guest without a browser: for exec, solve, the benchmark and the machine tests. */
import { pathToFileURL } from "node:url";
import { renamePreloadedImages } from "../../machine/guest/preloaded-images";
import { Store } from "../../shared/state/store";
import type { SetClock } from "../../machine/guest/clock";
import { openGuest, type Guest } from "../../machine/guest/guest";
import { memoryStorage, type HubStorage } from "../../sandbox/internet/hub/storage/storage";
import type { Internet } from "../../sandbox/internet/internet";
import type { Mirror } from "../../sandbox/internet/mirror/mirror";
import { withDefaultIndexes } from "../../sandbox/internet/default-indexes/with-default-indexes";
import { withMirror } from "../../sandbox/internet/mirror/with-mirror";
import { withUnpackedPulls } from "../../sandbox/pulls/with-unpacked-pulls";
import { GuestRelay } from "../../sandbox/relay/guest-relay";
import type { Relay } from "../../sandbox/relay/relay";
import { createNodeMachine } from "../../machine/emulator/node/node-machine";
import type { Machine, MachineOptions } from "../../machine/machine";
import { currentImage, type BuiltImage } from "../store/current-image";
import { createNodeInternet, type NodeInternetOptions } from "./headless-internet";
import { frozenCoursesInScope } from "./frozen/scope";
import { NativeMachine } from "../../machine/native/native-machine";
import { stagesFolder } from "../../shared/node/cache";

export interface HeadlessOptions extends Omit<MachineOptions, "image">, Pick<NodeInternetOptions, "buildPack"> {
    /** Whether other images may answer for those that are missing. Off when left out. */
    standIns?: boolean;
    /** The catalogue's images are then unpacked outside the guest too. */
    isProject?: boolean | undefined;
    /** Where pushed images are; give it to the next machine too, and they are there. */
    hub?: HubStorage;
    /** Without the emulator: see native-machine.ts. The options of the machine do not apply then. */
    native?: boolean;
    /** A sandbox on a server, in place of the VM. The options of the machine do not apply then. */
    sandbox?: Machine | undefined;
    /** The current image when left out. */
    image?: BuiltImage;
    /** Answers for packages and images beyond the image's own. */
    mirror?: Mirror | undefined;
    /** What the mirror comes before. "stand-ins": as it must when a project is frozen. "catalogue": as in the playground. */
    mirrorBefore?: "stand-ins" | "catalogue";
    /** Makes real connections for the guest. */
    relay?: Relay | undefined;
    /** Called before the guest starts, with or without a relay. */
    followRelay?: (connections: GuestRelay) => void;
    /** Wraps the handler of the guest's requests. */
    watch?: (internet: Internet) => Internet;
    /** As in `GuestOptions`. */
    page?: string | undefined;
    setClock?: SetClock;
    signal?: AbortSignal;
}

/**
 * Boots the current image. Rejects with "image.missing" if none has been built. The caller closes the guest and stops
 * its machine.
 */
export async function openHeadless(options: HeadlessOptions = {}): Promise<Guest> {
    const {
        standIns = false,
        hub = memoryStorage(),
        native = false,
        isProject = false,
        sandbox,
        page,
        signal,
        buildPack,
        mirror,
        mirrorBefore,
        relay,
        followRelay,
        watch = internet => internet,
        setClock,
        ...machineOptions
    } = options;
    const image = options.image ?? (await currentImage());
    const { folder } = image;
    const courses = frozenCoursesInScope();
    const onServer = sandbox !== undefined;
    const internet = createNodeInternet(image, {
        standIns: new Store(standIns),
        hub,
        buildPack,
        onServer,
        courses: async () => courses,
    });
    const connections = new GuestRelay({ relay });
    followRelay?.(connections);
    const machine =
        sandbox ??
        (native
            ? new NativeMachine({ image, disks: stagesFolder() })
            : createNodeMachine({ ...machineOptions, image: { base: pathToFileURL(`${folder}/`).href } }));
    const mirrored = withMirror(internet, mirror, {
        onServer,
        standIns: new Store(standIns && !mirrorBefore),
        isFirst: () => mirrorBefore === "catalogue",
        anyRegistry: () => connections.isOn,
    });
    try {
        const opening: Promise<Guest> = openGuest(machine, {
            internet: withUnpackedPulls(
                connections.watch(withDefaultIndexes(watch(mirrored))),
                () => opening,
                () => isProject,
            ),
            signal,
            page,
            setClock,
        });
        const guest = await opening;
        connections.attach(guest.agent.connections);
        await connections.applied;
        await guest.machine.tuning?.loadModules([]);
        if (mirror && mirrorBefore === "catalogue") {
            await guest.engineReady();
            await renamePreloadedImages(guest.agent, signal);
        }
        return guest;
    } catch (thrown) {
        await machine.stop();
        throw thrown;
    }
}
