/** What the buttons of a host's card do. */
import { t } from "../../../../shared/i18n/translate";
import type { FaultChange, FaultNode } from "../../../../sandbox/network-faults/faults";
import { isCut, type Link } from "../links";

export interface HostControl {
    title: string;
    /** With the host's name. */
    label: string;
    change: FaultChange;
}

const neighbours = (name: string, links: readonly Link[]): string[] =>
    links.flatMap(({ one, other }) => (one === name ? [other] : other === name ? [one] : []));

/** The running hosts that this one cannot reach. */
export const cutFrom = (name: string, links: readonly Link[]): string[] => neighbours(name, links.filter(isCut));

/** `links`: those between the hosts. */
export function controlsOf({ name, state }: FaultNode, links: readonly Link[]): HostControl[] {
    const container = name;
    if (state === "paused")
        return [
            {
                title: t("Resume", undefined, "button"),
                label: t("Resume {name}", { name }),
                change: { kind: "unpause", container },
            },
        ];
    if (state !== "running")
        return [{ title: t("Plug in"), label: t("Plug in {name}", { name }), change: { kind: "start", container } }];
    const ends = { one: [name], other: neighbours(name, links) };
    const network: HostControl =
        cutFrom(name, links).length === ends.other.length
            ? { title: t("Reconnect"), label: t("Reconnect {name}", { name }), change: { kind: "heal", ...ends } }
            : {
                  title: t("Partition", undefined, "button: cut off from the network"),
                  label: t("Partition {name}", { name }, "button: cut off from the network"),
                  change: { kind: "cut", ...ends },
              };
    return [
        { title: t("Unplug"), label: t("Unplug {name}", { name }), change: { kind: "kill", container } },
        {
            title: t("Restart", undefined, "button"),
            label: t("Restart {name}", { name }),
            change: { kind: "restart", container },
        },
        ...(ends.other.length > 0 ? [network] : []),
    ];
}
