/** The lesson's hosts as their swarm reports them. */
import type { Host } from "../../../shared/domain/hosts";
import type { Translatable } from "../../../shared/i18n/message";

export interface Task {
    id: string;
    /** "web.2", or "agent" for a global service. */
    name: string;
    /** Docker's word: "pending", "starting", "running", "failed"... */
    state: string;
    /** The swarm wants it stopped. On a node that is down it still counts as running. */
    unwanted: boolean;
    /** Why it has failed or cannot be placed. */
    error: string | undefined;
}

export interface SwarmHost {
    name: Host;
    /** "none": it is in no swarm. undefined: neither it nor a manager has said. */
    role: "leader" | "manager" | "worker" | "none" | undefined;
    /** undefined if no manager lists it. */
    node: { state: string; availability: string; unreachable: boolean } | undefined;
    tasks: readonly Task[];
}

/** Why no manager has listed the swarm. */
export type SwarmProblem =
    | { kind: "no-leader" | "timeout"; host: Host }
    | { kind: "error"; host: Host; message: Translatable }
    | { kind: "no-manager" };

export interface Swarm {
    hosts: readonly SwarmHost[];
    /** Tasks that have no node. */
    unplaced: readonly Task[];
    /** If there is one, nodes and tasks are those of the last listing. */
    problem: SwarmProblem | undefined;
}
