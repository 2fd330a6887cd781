/** The guest's internet as the interface shows it: recorded, with the way out behind a switch. */
import type { MissedImage } from "../../../shared/domain/missing-image";
import type { DrydockError } from "../../../shared/errors";
import { Store } from "../../../shared/state/store";
import type { Internet } from "../../../sandbox/internet/internet";
import { forOlderVm } from "../../../sandbox/internet/older-vm";
import { withOnline } from "../../../sandbox/internet/online";
import { createPassage } from "../../../sandbox/internet/online-proxy/proxy";
import { Traffic } from "../../../sandbox/internet/traffic";
import type { Network, OfferedMirror } from "../../ui/sandbox";
import type { StandInChoice } from "./stand-ins";

export interface PageNetwork extends Network {
    /** Left out where the server answers the guest. */
    readonly internet?: Internet;
    /** Call it before a machine's guest is opened. */
    setMachine?(machine: { isOutdated: boolean }): void;
    /** The images that were asked for and are not here, oldest first. */
    missedImages(): readonly MissedImage[];
}

/** Off on each visit: nobody goes online because somebody else did yesterday. */
export function createNetwork(internet: Internet, standIns: StandInChoice, mirror?: OfferedMirror): PageNetwork {
    const traffic = new Traffic();
    const online = new Store(false);
    const outdatedVm = new Store<DrydockError | undefined>(undefined);
    const usual = withOnline(internet, { on: online, passage: createPassage(online) });
    let current = usual;
    return {
        internet: traffic.watch((request, tell) => current(request, tell)),
        setMachine({ isOutdated }) {
            current = isOutdated ? forOlderVm(usual, error => outdatedVm.set(error)) : usual;
        },
        outdatedVm,
        mirror,
        missedImages: () => traffic.missed.state,
        exchanges: traffic,
        clear: () => traffic.clear(),
        online,
        setOnline: on => online.set(on),
        standIns: standIns.state,
        setStandIns: on => standIns.choose(on),
        lessonWantsStandIns: (on, byDefault) => standIns.lessonWants(on, byDefault),
    };
}
