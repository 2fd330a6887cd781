/** What an event of the engine means for the picture of what it holds. */
import type { DockerEvent } from "../../machine/docker/docker";

/** The lists of the engine that an event makes old. */
export type Part = "containers" | "networks" | "volumes";

export interface Change {
    part: Part;
    /** Of the container or network; of a volume its name. */
    id: string;
    name: string;
    /** "created", "started", "stopped", "removed"..., or "joined" and "left" of a network, "mounted" and "unmounted" of a volume. */
    what: string;
    /** The container that joined, left, mounted or unmounted. */
    container: string | undefined;
}

/** Docker's verbs in the words that people use. Verbs that are not here change nothing that is shown. */
const words: Record<string, Readonly<Record<string, string>>> = {
    container: {
        create: "created",
        start: "started",
        die: "stopped",
        destroy: "removed",
        pause: "paused",
        unpause: "resumed",
        rename: "renamed",
        oom: "out of memory",
        "health_status: healthy": "healthy",
        "health_status: unhealthy": "unhealthy",
    },
    network: { create: "created", destroy: "removed", connect: "joined", disconnect: "left" },
    volume: { create: "created", destroy: "removed", mount: "mounted", unmount: "unmounted" },
};

/** undefined for an event that changes nothing that is shown, such as each run of a health check. */
export function changeOf({ type, action, id, attributes }: DockerEvent): Change | undefined {
    const what = words[type]?.[action];
    if (what === undefined) return undefined;
    const container = attributes["container"];
    return { part: `${type}s` as Part, id, name: attributes["name"] ?? id, what, container };
}

/** The lists to read again: who has joined a network or mounted a volume is in the list of containers. */
export const partToRead = (change: Change): Part => (change.container === undefined ? change.part : "containers");
