/** A sandbox's real connections, on a server with --internet. */
import { GuestRelay, type RelayMode } from "../../../sandbox/relay/guest-relay";
import type { Relay } from "../../../sandbox/relay/relay";
import { Store } from "../../../shared/state/store";
import type { GuestNetwork } from "../../gateway/guest-network";

export interface RelaySource {
    client(): Relay;
    isOwnWork(lesson: string): boolean;
    /** Whether the lesson is of a course that the server was not started with. */
    isImported(lesson: string): boolean;
}

export function sandboxRelay(network: GuestNetwork, source: RelaySource | undefined): GuestRelay {
    if (!source) return new GuestRelay();
    const mode = new Store<RelayMode>("lesson");
    const follow = (): void => {
        // what such a lesson has started may run on, so this lasts as long as the sandbox
        if (mode.state === "imported" || source.isImported(network.lesson)) mode.set("imported");
        else mode.set(source.isOwnWork(network.lesson) ? "on" : "lesson");
    };
    follow();
    network.settingsChanged.listen(follow);
    return new GuestRelay({ relay: source.client(), mode, log: network.connections });
}
