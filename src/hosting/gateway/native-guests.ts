import { connectAgent } from "../../machine/agent/connect";
import { stagesFolder } from "../../shared/node/cache";
import { currentImage } from "../../image/store/current-image";
import { createNodeInternet, type NodeInternetOptions } from "../../image/headless/headless-internet";
import { withDefaultIndexes } from "../../sandbox/internet/default-indexes/with-default-indexes";
import type { FrozenCourse } from "../../sandbox/internet/frozen/files";
import { memoryStorage } from "../../sandbox/internet/hub/storage/storage";
import { GuestRelay } from "../../sandbox/relay/guest-relay";
import { NativeMachine } from "../../machine/native/native-machine";
import type { StartGuest } from "./hosted-guest";

export interface NativeGuestOptions extends Pick<NodeInternetOptions, "buildPack"> {
    /** The courses whose frozen projects answer in a lesson. */
    frozenFor?: (lesson: string) => readonly FrozenCourse[];
}

/** Guests of the current image on this computer's kernel. They share pushed images, as the VMs of one browser do. */
export function nativeGuests({ buildPack, frozenFor }: NativeGuestOptions = {}): StartGuest {
    const hub = memoryStorage();
    return async (network, signal) => {
        const image = await currentImage();
        const internet = createNodeInternet(image, {
            hub,
            buildPack,
            standIns: network.standIns,
            courses: async () => frozenFor?.(network.lesson) ?? [],
        });
        const machine = new NativeMachine({ image, disks: stagesFolder(), separateInternet: true });
        await machine.start(signal);
        try {
            const agent = await connectAgent(machine.connectInternet(), { signal });
            const notices = new GuestRelay();
            notices.attach(agent.connections);
            agent.serve(network.traffic.watch(notices.watch(withDefaultIndexes(internet))));
            return machine;
        } catch (thrown) {
            await machine.stop();
            throw machine.state.kind === "failed" ? machine.state.error : thrown;
        }
    };
}
