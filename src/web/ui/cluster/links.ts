/** The links of a cluster as a picture shows them. */
import { t } from "../../../shared/i18n/translate";
import type { FaultNode, FaultState, LinkFault } from "../../../sandbox/network-faults/faults";

export interface Link {
    /** Containers' names. */
    one: string;
    other: string;
    /** What happens on the way to each end; undefined if nothing does. */
    toOne: LinkFault | undefined;
    toOther: LinkFault | undefined;
    /** One of the two has no network at all. */
    unplugged: boolean;
}

export const isUp = ({ state }: FaultNode): boolean => state === "running" || state === "paused";

/** Links between these containers. Those that never shared a network have none, unless one has lost its last network. */
export function linksOf(nodes: readonly FaultNode[], { links, apart }: FaultState): Link[] {
    const up = nodes.filter(isUp);
    const isUnplugged = (node: FaultNode) => Object.keys(node.addresses).length === 0;
    return up.flatMap((one, index) =>
        up.slice(index + 1).flatMap((other): Link[] => {
            const unplugged = isUnplugged(one) || isUnplugged(other);
            const isApart = apart.some(pair => pair.includes(one.name) && pair.includes(other.name));
            if (isApart && !unplugged) return [];
            const way = (from: FaultNode, to: FaultNode) =>
                links.find(link => link.from === from.name && link.to === to.name);
            return [
                {
                    one: one.name,
                    other: other.name,
                    toOne: way(other, one),
                    toOther: way(one, other),
                    unplugged,
                },
            ];
        }),
    );
}

export const isFaulty = ({ toOne, toOther, unplugged }: Link): boolean =>
    unplugged || toOne !== undefined || toOther !== undefined;

/** Nothing gets through in at least one direction, so no request is answered. */
export const isCut = ({ toOne, toOther, unplugged }: Link): boolean =>
    unplugged || toOne?.cut === true || toOther?.cut === true;

/** "cut", "500 ms late", "loses 30 %". */
export function faultWords({ cut, delay, loss }: Pick<LinkFault, "cut" | "delay" | "loss">): string {
    if (cut) return t("cut", undefined, "state of a network link");
    return [
        ...(delay > 0 ? [t("{milliseconds} ms late", { milliseconds: delay })] : []),
        ...(loss > 0 ? [t("loses {percent} %", { percent: Math.round(loss * 100) })] : []),
    ].join(", ");
}

/** What happens between the two, as a sentence's end: "open", "cut", "cut from a to b". */
export function linkWords({ one, other, toOne, toOther, unplugged }: Link, label: (name: string) => string): string {
    if (unplugged) return t("no network");
    const there = toOther ? faultWords(toOther) : "";
    const back = toOne ? faultWords(toOne) : "";
    if (there === back) return there || t("open", undefined, "state of a connection");
    return [
        ...(there
            ? [t("{fault} from {sender} to {receiver}", { fault: there, sender: label(one), receiver: label(other) })]
            : []),
        ...(back
            ? [t("{fault} from {sender} to {receiver}", { fault: back, sender: label(other), receiver: label(one) })]
            : []),
    ].join("; ");
}

/** Short names: the service, with the container's number only if there are several. */
export function labelsOf(nodes: readonly FaultNode[]): Map<string, string> {
    return new Map(
        nodes.map(({ name, service, project }) => {
            if (service === undefined) return [name, name];
            const several = nodes.filter(node => node.service === service && node.project === project).length > 1;
            const number = /\d+$/.exec(name)?.[0];
            return [name, several && number ? `${service}-${number}` : service];
        }),
    );
}
