/** What the engine holds, as things that are joined: containers with the networks, volumes and folders that they use. */
import type { ContainerSummary, NetworkDetails } from "../../../../machine/docker/docker";
import type { Change } from "../../../../sandbox/inspector/changes";
import type { Inventory } from "../../../../sandbox/inspector/inventory";

export type Kind = "container" | "network" | "volume" | "folder";

export interface Thing {
    /** The same wherever the thing is shown. */
    key: string;
    kind: Kind;
    /** As commands call it. */
    name: string;
    /** A network's addresses. */
    detail: string;
}

export interface ContainerThing extends Thing {
    container: ContainerSummary;
}

/** A container's place in a network or its view of a volume or folder. */
export interface Link {
    container: string;
    other: string;
    /** The address, or the path in the container. */
    words: string;
}

/** What belongs together: a Compose project, or all that has none. */
export interface Group {
    /** "" for what has no project. */
    project: string;
    containers: readonly ContainerThing[];
    networks: readonly Thing[];
    /** Volumes and folders. */
    storage: readonly Thing[];
    links: readonly Link[];
}

const PROJECT = "com.docker.compose.project";

/** Networks that every engine has. They are shown only if a container uses them; "none" is no network at all. */
const always = ["bridge", "host", "none"];

export const keyOf = (kind: Kind, id: string): string => `${kind} ${id}`;
export const linkKey = ({ container, other }: Pick<Link, "container" | "other">): string => `${container} ${other}`;

const byName = (one: { name: string }, other: { name: string }) =>
    one.name.localeCompare(other.name, "en", { numeric: true });

const containerThing = (container: ContainerSummary): ContainerThing => ({
    key: keyOf("container", container.id),
    kind: "container",
    name: container.names[0] ?? container.id.slice(0, 12),
    detail: "",
    container,
});

const networkThing = (name: string, network: NetworkDetails | undefined): Thing => ({
    key: keyOf("network", name),
    kind: "network",
    name,
    detail: network?.subnets[0] ?? "",
});

const storageThing = (kind: "volume" | "folder", name: string): Thing => ({
    key: keyOf(kind, name),
    kind,
    name,
    detail: "",
});

/** The networks, volumes and folders that a container uses, in the order in which its card lists them. */
function used({ networks, mounts }: ContainerSummary, all: Inventory["networks"]): { thing: Thing; words: string }[] {
    return [
        ...Object.entries(networks)
            .filter(([name]) => name !== "none")
            .map(([name, { address }]) => ({
                thing: networkThing(
                    name,
                    all.find(network => network.name === name),
                ),
                words: address,
            })),
        ...mounts.flatMap(({ kind, name, source, destination }) =>
            kind === "volume"
                ? [{ thing: storageThing("volume", name ?? source), words: destination }]
                : kind === "bind"
                  ? [{ thing: storageThing("folder", source), words: destination }]
                  : [],
        ),
    ];
}

/** Projects by name, and before them what has none. A network or volume that several of them use is in each. */
export function groupsOf({ containers, networks, volumes }: Inventory): Group[] {
    const found = new Map<string, { containers: ContainerThing[]; others: Map<string, Thing>; links: Link[] }>();
    const groupOf = (labels: Readonly<Record<string, string>>) => {
        const project = labels[PROJECT] ?? "";
        const group = found.get(project) ?? { containers: [], others: new Map<string, Thing>(), links: [] };
        found.set(project, group);
        return group;
    };
    for (const network of networks)
        if (!always.includes(network.name)) {
            const thing = networkThing(network.name, network);
            groupOf(network.labels).others.set(thing.key, thing);
        }
    for (const volume of volumes) {
        const thing = storageThing("volume", volume.name);
        groupOf(volume.labels).others.set(thing.key, thing);
    }
    for (const container of containers) {
        const group = groupOf(container.labels);
        const thing = containerThing(container);
        group.containers.push(thing);
        for (const { thing: other, words } of used(container, networks)) {
            group.others.set(other.key, other);
            group.links.push({ container: thing.key, other: other.key, words });
        }
    }
    return [...found]
        .sort(([one], [other]) => one.localeCompare(other, "en", { numeric: true }))
        .map(([project, { containers, others, links }]) => {
            const sorted = [...others.values()].sort(byName);
            return {
                project,
                containers: containers.sort(byName),
                networks: sorted.filter(({ kind }) => kind === "network"),
                storage: sorted.filter(({ kind }) => kind !== "network"),
                links,
            };
        });
}

/** The keys of what a change concerns: a thing, or a link with both its ends. */
export function changed({ part, id, name, container }: Change): string[] {
    const kind = { containers: "container", networks: "network", volumes: "volume" } as const;
    const thing = keyOf(kind[part], part === "networks" ? name : id);
    if (container === undefined) return [thing];
    const joined = keyOf("container", container);
    return [thing, joined, linkKey({ container: joined, other: thing })];
}
