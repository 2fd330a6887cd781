/** The engine's figures in words. */
import { list, msg, type Message, type Translatable } from "../../../../shared/i18n/message";
import { t } from "../../../../shared/i18n/translate";
import type { ContainerSummary, PortBinding } from "../../../../machine/docker/docker";
import type { Change } from "../../../../sandbox/inspector/changes";
import type { Load } from "../../../../sandbox/inspector/inventory";
import { memory, percent } from "../../common/format";
import type { Kind, Thing } from "./things";

/** "" for a container that simply runs. */
export function stateWords({ state, exitCode, health }: ContainerSummary): string {
    if (state === "exited")
        return exitCode === undefined ? t("stopped", undefined, "state of a container") : `exited (${exitCode})`;
    if (state !== "running") return state;
    return health === "none" ? "" : health;
}

/** Exit codes of programs that somebody asked to end: by Ctrl-C, `docker stop` and `docker kill`. */
const asked = [0, 130, 137, 143];

/** Whether something is wrong with it, as far as the engine can tell. */
export const isFailing = ({ state, exitCode, health }: ContainerSummary): boolean =>
    state === "dead" ||
    state === "restarting" ||
    (state === "running" && health === "unhealthy") ||
    (state === "exited" && exitCode !== undefined && !asked.includes(exitCode));

export const loadWords = ({ processor, memory: bytes }: Load): string =>
    `${processor === undefined ? "" : `${percent(processor)} · `}${t("{megabytes} MB", { megabytes: memory(bytes) })}`;

const protocolOf = ({ protocol }: PortBinding) => (protocol === "tcp" ? "" : `/${protocol}`);

/** "localhost:8080 → 80" */
export const portWords = (port: PortBinding): string =>
    port.hostPort === undefined
        ? `${port.containerPort}${protocolOf(port)}`
        : `localhost:${port.hostPort} → ${port.containerPort}${protocolOf(port)}`;

export const publishedPorts = ({ ports }: Pick<ContainerSummary, "ports">): PortBinding[] =>
    ports.filter(({ hostPort }) => hostPort !== undefined);

/** Ports of the machine that the preview can show. */
export const webPorts = (container: Pick<ContainerSummary, "ports">): number[] => [
    ...new Set(publishedPorts(container).flatMap(({ protocol, hostPort }) => (protocol === "tcp" ? hostPort! : []))),
];

export const kindWords: Record<Kind, Message> = {
    container: msg("container"),
    network: msg("network"),
    volume: msg("volume"),
    folder: msg("host folder"),
};

export function thingWords({ kind, name: whole }: Thing): string {
    const name = shortName(whole);
    return {
        container: t("container {name}", { name }),
        network: t("network {name}", { name }),
        volume: t("volume {name}", { name }),
        folder: t("host folder {name}", { name }),
    }[kind];
}

const happened: Record<string, (name: string) => Message> = {
    created: name => msg("{name} created", { name }),
    started: name => msg("{name} started", { name }),
    stopped: name => msg("{name} stopped", { name }),
    removed: name => msg("{name} removed", { name }),
    paused: name => msg("{name} paused", { name }),
    resumed: name => msg("{name} resumed", { name }),
    renamed: name => msg("{name} renamed", { name }),
    "out of memory": name => msg("{name} out of memory", { name }),
    healthy: name => msg("{name} healthy", { name }),
    unhealthy: name => msg("{name} unhealthy", { name }),
};

/** Docker gives a volume without a name 64 hexadecimal digits. */
export const isAnonymous = (name: string): boolean => /^[0-9a-f]{64}$/.test(name);
export const shortName = (name: string): string => (isAnonymous(name) ? `${name.slice(0, 12)}…` : name);

/** "web started"; without what follows from it, such as that it joined its network. */
export function newsOf(changes: readonly Change[]): Translatable {
    const latest = new Map<string, Translatable>();
    for (const { container, id, name, what } of changes)
        if (container === undefined) {
            latest.delete(id);
            latest.set(id, happened[what]?.(shortName(name)) ?? `${shortName(name)} ${what}`);
        }
    const [first, second, ...rest] = [...latest.values()].reverse();
    if (first === undefined) return "";
    const more = rest.length > 0 ? [msg("{count, number} more", { count: rest.length })] : [];
    return list([first, ...(second === undefined ? [] : [second]), ...more], "commas");
}

/** "3 containers, 1 network, 2 volumes" */
export const countWords = (containers: number, networks: number, volumes: number): string =>
    t(
        "{containers, plural, one {# container} other {# containers}}, {networks, plural, one {# network} other {# networks}}, {volumes, plural, one {# volume} other {# volumes}}",
        { containers, networks, volumes },
    );
