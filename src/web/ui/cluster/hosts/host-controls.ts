/** What the buttons of a host's card do. */
import type { FaultChange, FaultNode } from "../../../../sandbox/network-faults/faults";
import { isCut, type Link } from "../links";

export interface HostControl {
    title: string;
    change: FaultChange;
}

const neighbours = (name: string, links: readonly Link[]): string[] =>
    links.flatMap(({ one, other }) => (one === name ? [other] : other === name ? [one] : []));

/** The running hosts that this one cannot reach. */
export const cutFrom = (name: string, links: readonly Link[]): string[] => neighbours(name, links.filter(isCut));

/** `links`: those between the hosts. */
export function controlsOf({ name, state }: FaultNode, links: readonly Link[]): HostControl[] {
    const container = name;
    if (state === "paused") return [{ title: "Resume", change: { kind: "unpause", container } }];
    if (state !== "running") return [{ title: "Plug in", change: { kind: "start", container } }];
    const ends = { one: [name], other: neighbours(name, links) };
    const network: HostControl =
        cutFrom(name, links).length === ends.other.length
            ? { title: "Reconnect", change: { kind: "heal", ...ends } }
            : { title: "Partition", change: { kind: "cut", ...ends } };
    return [
        { title: "Unplug", change: { kind: "kill", container } },
        { title: "Restart", change: { kind: "restart", container } },
        ...(ends.other.length > 0 ? [network] : []),
    ];
}
