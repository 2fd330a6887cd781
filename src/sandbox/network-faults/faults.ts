/**
 * Faults between containers: links that are cut, slow or lossy, and containers that are paused or killed. They are made
 * with the commands that anybody would use (docker, iptables, tc), so what a student types in the terminal shows here
 * as well, and what is done here shows there.
 */
import type { Host } from "../../shared/domain/hosts";
import type { ContainerState } from "../../machine/docker/docker";

export interface FaultNode {
    /** The container's name. */
    name: string;
    /** Entry point and command: "labstore labmr master". */
    command: string;
    /** As the student named it. */
    image?: string;
    /** The Compose service and project that it belongs to, if any. */
    service: string | undefined;
    project: string | undefined;
    /** Set if the container is one of the lesson's hosts. */
    host?: Host;
    state: ContainerState;
    /** Its first process, as the machine counts them; 0 while it is not running. */
    pid: number;
    /** Its address on each network; none while it is not running. */
    addresses: Readonly<Record<string, string>>;
}

/** What happens to packets on their way from one container to another. A link has two ways, which may differ. */
export interface LinkFault {
    from: string;
    to: string;
    cut: boolean;
    /** Milliseconds added. */
    delay: number;
    /** Share of packets that vanish, 0 to 1. */
    loss: number;
}

export interface FaultState {
    nodes: readonly FaultNode[];
    /** Only ways with a fault. */
    links: readonly LinkFault[];
    /** Pairs of running containers without a common network, each pair once. */
    apart: readonly (readonly [string, string])[];
}

/** Links are those between each container of `one` and each of `other`, both ways. */
export type FaultChange =
    /** Drops every packet. */
    | { kind: "cut"; one: readonly string[]; other: readonly string[] }
    /** Delays packets by so many milliseconds each way, and loses a share of them, 0 to 1. */
    | { kind: "disturb"; one: readonly string[]; other: readonly string[]; delay: number; loss: number }
    /** Ends all faults of these links, and connects a container again that has no network left. */
    | { kind: "heal"; one: readonly string[]; other: readonly string[] }
    /** The same for all links, and resumes paused containers. It starts none: some have simply done their work. */
    | { kind: "heal-all" }
    /** Puts the clock of the labstore node in a container so many hours ahead; 0 sets it right. */
    | { kind: "skew"; container: string; node: string; hours: number }
    | { kind: ContainerVerb; container: string };

export type ContainerVerb = "pause" | "unpause" | "kill" | "start" | "restart";

export interface Faults {
    /**
     * Asks the engine and the kernel. Paused and stopped containers are listed too. `sameContainers`: they are as they
     * were at the last reading, so that only the kernel is asked.
     */
    read(signal?: AbortSignal, sameContainers?: boolean): Promise<FaultState>;
    /**
     * The shell commands that make a change, given what was read last; none if there is nothing to do. Throws
     * "faults.unknown-container".
     */
    commands(change: FaultChange): string[];
    /** Runs these commands. Rejects with "faults.refused" or "faults.unknown-container". */
    make(change: FaultChange): Promise<void>;
}
