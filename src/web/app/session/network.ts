/** The guest's internet as the interface shows it: recorded, with the way out behind a switch. */
import type { MissedImage } from "../../../shared/domain/missing-image";
import { DrydockError } from "../../../shared/errors";
import type { Stop } from "../../../shared/async/lifetime";
import { msg } from "../../../shared/i18n/message";
import type { GuestConnections } from "../../../machine/agent/agent";
import { Store } from "../../../shared/state/store";
import type { Internet } from "../../../sandbox/internet/internet";
import { forOlderVm } from "../../../sandbox/internet/older-vm";
import { withOnline } from "../../../sandbox/internet/online";
import { createPassage } from "../../../sandbox/internet/online-proxy/proxy";
import { reasonOf } from "../../../sandbox/relay/notices";
import { Traffic } from "../../../sandbox/internet/traffic";
import type { Network, OfferedMirror } from "../../ui/sandbox";
import { PageRelay } from "./page-relay";
import type { StandInChoice } from "./stand-ins";

export interface PageNetwork extends Network {
    /** Left out where the server answers the guest. */
    readonly internet?: Internet;
    /** Call it before a machine's guest is opened. */
    setMachine?(machine: { isOutdated: boolean }): void;
    /** Serves a guest's connections. Resolves when it may use them. */
    attach?(guest: GuestConnections): Promise<Stop>;
    setLesson?: PageRelay["follow"];
    /** The images that were asked for and are not here, oldest first. */
    missedImages(): readonly MissedImage[];
}

/** Off on each visit: nobody goes online because somebody else did yesterday. */
export function createNetwork(
    internet: Internet,
    standIns: StandInChoice,
    mirror?: OfferedMirror,
    relay = new PageRelay(),
): PageNetwork {
    const traffic = new Traffic();
    const online = new Store(false);
    const outdatedVm = new Store<DrydockError | undefined>(undefined);
    const usual = withOnline(internet, { on: online, passage: createPassage(online) });
    let current = usual;
    const connections = relay.forGuest();
    connections.noticed.listen(({ obstacle }) => obstacle === "older-vm" && outdatedVm.set(withoutRelay()));
    return {
        internet: traffic.watch(connections.watch((request, tell) => current(request, tell))),
        async attach(guest) {
            const detach = connections.attach(guest);
            await connections.applied;
            return detach;
        },
        setLesson: (lesson, imported) => relay.follow(lesson, imported),
        connections: connections.log.list,
        endConnection: id => connections.log.end(id),
        relayMode: relay.mode,
        setMachine({ isOutdated }) {
            current = isOutdated ? forOlderVm(usual, error => outdatedVm.set(error)) : usual;
        },
        outdatedVm,
        mirror,
        missedImages: () => traffic.missed.state,
        exchanges: traffic,
        clear() {
            traffic.clear();
            connections.log.clear();
        },
        online,
        setOnline: on => online.set(on),
        standIns: standIns.state,
        setStandIns: on => standIns.choose(on),
        lessonWantsStandIns: (on, byDefault) => standIns.lessonWants(on, byDefault),
    };
}

/** Its agent cannot print a note. */
const withoutRelay = (): DrydockError =>
    new DrydockError(
        "relay.older-vm",
        reasonOf("older-vm", 0),
        msg("Restart the machine. Your files and your progress stay."),
    );
