/** The ways that packets take between containers, and what happens to them there. */
import { HOST_LABEL, isHost } from "../../shared/domain/hosts";
import type { ContainerDetails } from "../../machine/docker/docker";
import type { FaultState, LinkFault } from "./faults";
import type { Drop, KernelFaults, Queue } from "./kernel-faults";

export interface Snapshot {
    containers: readonly ContainerDetails[];
    kernel: KernelFaults;
}

/** From one container to another on one network. */
export interface Path {
    from: string;
    to: string;
    /** The machine's end of the receiver's cable; undefined if the container has just stopped. */
    cable: string | undefined;
}

/** One for each network that both are in. */
export function pathsFrom({ kernel }: Snapshot, sender: ContainerDetails, receiver: ContainerDetails): Path[] {
    return Object.entries(sender.networks).flatMap(([network, { address: from }]) => {
        const to = receiver.networks[network]?.address;
        return from && to ? [{ from, to, cable: kernel.cableOf(receiver.pid, to) }] : [];
    });
}

export const drops = (drop: Drop, { from, to }: Path): boolean =>
    (drop.from ?? from) === from && (drop.to ?? to) === to;

export const disturbs = (queue: Queue, { from, cable }: Path): boolean =>
    queue.cable === cable && (queue.from ?? from) === from;

export function stateOf(seen: Snapshot): FaultState {
    const { containers, kernel } = seen;
    const links: LinkFault[] = [];
    const apart: [string, string][] = [];
    const running = containers.filter(({ pid }) => pid > 0);
    for (const sender of running)
        for (const receiver of running) {
            if (sender === receiver) continue;
            const paths = pathsFrom(seen, sender, receiver);
            if (paths.length === 0) {
                if (running.indexOf(sender) < running.indexOf(receiver)) apart.push([sender.name, receiver.name]);
                continue;
            }
            const queues = paths.map(path => kernel.queues.find(queue => disturbs(queue, path)));
            // with several networks, packets take the best way
            const cut = paths.every(path => kernel.drops.some(drop => drops(drop, path)));
            const delay = Math.min(...queues.map(queue => queue?.delay ?? 0));
            const loss = Math.min(...queues.map(queue => queue?.loss ?? 0));
            if (cut || delay > 0 || loss > 0) links.push({ from: sender.name, to: receiver.name, cut, delay, loss });
        }
    return {
        nodes: containers.map(({ name, image, entrypoint, command, labels, state, pid, networks }) => ({
            name,
            image,
            command: [...entrypoint, ...command].join(" "),
            service: labels["com.docker.compose.service"],
            project: labels["com.docker.compose.project"],
            ...(HOST_LABEL in labels && isHost(name) ? { host: name } : {}),
            state,
            pid,
            addresses: Object.fromEntries(
                Object.entries(networks).flatMap(([network, { address }]) => (address ? [[network, address]] : [])),
            ),
        })),
        links,
        apart,
    };
}
