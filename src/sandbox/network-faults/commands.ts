/** The commands that make a fault or end it, as anybody would type them. */
import { DrydockError } from "../../shared/errors";
import { shellWord } from "../../shared/text/shell-word";
import { msg } from "../../shared/i18n/message";
import type { ContainerDetails } from "../../machine/docker/docker";
import type { FaultChange } from "./faults";
import type { Drop, Queue } from "./kernel-faults";
import { disturbs, drops, pathsFrom, type Path, type Snapshot } from "./paths";

export function commandsFor(change: FaultChange, seen: Snapshot): string[] {
    const { containers, kernel } = seen;
    switch (change.kind) {
        case "cut": {
            const open = linksOf(change, seen).filter(path => !kernel.drops.some(drop => drops(drop, path)));
            return ruleCommands("-I", open);
        }
        case "disturb": {
            const { delay, loss } = change;
            return queueCommands(seen, linksOf(change, seen), delay > 0 || loss > 0 ? { delay, loss } : undefined);
        }
        case "heal": {
            const paths = linksOf(change, seen);
            const ends = [...change.one, ...change.other].map(name => find(name, seen));
            return [
                ...removeRules(kernel.drops.filter(drop => paths.some(path => drops(drop, path)))),
                ...queueCommands(seen, paths, undefined),
                ...connectCommands(ends, containers),
            ];
        }
        case "heal-all":
            return [
                ...(kernel.drops.some(isInUserChain) ? ["iptables -F DOCKER-USER"] : []),
                ...removeRules(kernel.drops.filter(drop => !isInUserChain(drop))),
                ...[...new Set(kernel.queues.map(({ cable }) => cable))].map(removeQueues),
                ...connectCommands(containers, containers),
                ...containers.filter(({ state }) => state === "paused").map(({ name }) => `docker unpause ${name}`),
            ];
        case "skew":
            return [
                `docker exec ${change.container} labctl set --only ${shellWord(change.node)} skew=${change.hours}h`,
            ];
        default:
            return [`docker ${change.kind} ${change.container}`];
    }
}

function find(name: string, { containers }: Snapshot): ContainerDetails {
    const found = containers.find(container => container.name === name);
    if (found && found.pid > 0) return found;
    throw new DrydockError(
        "faults.unknown-container",
        found
            ? msg("The container {name} is not running.", { name })
            : msg("There is no container called {name}.", { name }),
        found
            ? msg("Start it: {command}", { command: `docker start ${name}` })
            : msg("docker ps lists the containers that there are."),
    );
}

/** Both ways between each container of `one` and each of `other`. */
function linksOf({ one, other }: { one: readonly string[]; other: readonly string[] }, seen: Snapshot): Path[] {
    const ends = other.map(name => find(name, seen));
    return one
        .map(name => find(name, seen))
        .flatMap(a => ends.flatMap(b => (a === b ? [] : [...pathsFrom(seen, a, b), ...pathsFrom(seen, b, a)])));
}

const isInUserChain = ({ rule }: Drop): boolean => rule.startsWith("DOCKER-USER ");

/** iptables makes a rule for each pair of the addresses it is given, so two commands cut a link between two groups. */
function ruleCommands(action: "-I" | "-D", ways: readonly { from: string; to: string }[]): string[] {
    const receivers = grouped(ways, ({ from }) => from);
    const senders = grouped(receivers.keys(), from =>
        [...new Set(receivers.get(from)!.map(({ to }) => to))].sort().join(","),
    );
    return [...senders].map(([to, from]) => `iptables ${action} DOCKER-USER -s ${from.join(",")} -d ${to} -j DROP`);
}

function removeRules(found: readonly Drop[]): string[] {
    const ours = found.filter(
        (drop): drop is Drop & { from: string; to: string } =>
            isInUserChain(drop) && drop.rule.endsWith("-j DROP") && drop.from !== undefined && drop.to !== undefined,
    );
    const others = found.filter(drop => !ours.some(one => one === drop));
    return [...ruleCommands("-D", ours), ...others.map(({ rule }) => `iptables -D ${rule}`)];
}

const removeQueues = (cable: string): string => `tc qdisc del dev ${cable} root`;

/** Gives all these paths the same queue, or none, and leaves other senders' queues on the same cables as they are. */
function queueCommands(
    { kernel }: Snapshot,
    paths: readonly Path[],
    fault: Pick<Queue, "delay" | "loss"> | undefined,
): string[] {
    return [...grouped(paths, ({ cable }) => cable)].flatMap(([cable, ways]) => {
        if (cable === undefined) return [];
        const old = kernel.queues.filter(queue => queue.cable === cable);
        const kept = old.filter(queue => !ways.some(way => disturbs(queue, way)));
        const queues = fault ? [...kept, ...ways.map(({ from }) => ({ cable, from, ...fault }))] : kept;
        if (!fault && kept.length === old.length) return [];
        return [...(old.length > 0 ? [removeQueues(cable)] : []), ...addQueues(cable, queues)];
    });
}

/** A band for each sender, after band 1 for everybody else. tc counts bands in hexadecimal. */
function addQueues(cable: string, queues: readonly Queue[]): string[] {
    if (queues.length === 0) return [];
    return [
        `tc qdisc add dev ${cable} root handle 1: prio bands ${queues.length + 1} priomap${" 0".repeat(16)}`,
        ...queues.flatMap(({ from, delay, loss }, index) => {
            const band = `1:${(index + 2).toString(16)}`;
            const effects = [
                ...(delay > 0 ? [`delay ${delay}ms`] : []),
                ...(loss > 0 ? [`loss ${Number((loss * 100).toFixed(2))}%`] : []),
            ];
            return [
                `tc qdisc add dev ${cable} parent ${band} netem ${effects.join(" ")}`,
                `tc filter add dev ${cable} parent 1: protocol ip u32 match ip src ${from} flowid ${band}`,
            ];
        }),
    ];
}

/**
 * Connects containers that have lost their last network to those of their Compose project. One that has another network
 * may be apart from others on purpose.
 */
function connectCommands(lost: readonly ContainerDetails[], all: readonly ContainerDetails[]): string[] {
    const projectOf = ({ labels }: ContainerDetails) => labels["com.docker.compose.project"];
    return [...new Set(lost)]
        .filter(({ pid, networks }) => pid > 0 && Object.keys(networks).length === 0)
        .flatMap(container => {
            const project = projectOf(container);
            const neighbours = all.filter(one => project !== undefined && projectOf(one) === project);
            const service = container.labels["com.docker.compose.service"];
            const alias = service === undefined ? "" : `--alias ${service} `;
            return [...new Set(neighbours.flatMap(({ networks }) => Object.keys(networks)))].map(
                network => `docker network connect ${alias}${network} ${container.name}`,
            );
        });
}

/** Map.groupBy, which Node 20 lacks. */
function grouped<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
    const groups = new Map<K, T[]>();
    for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
    return groups;
}
