/**
 * The lesson's containers as a cluster: the links between them, and what the programs in them answer. Nothing here is
 * assumed: what does not answer is said not to answer.
 */
import type { DrydockError } from "../../shared/errors";
import type { Place } from "../../shared/domain/hosts";
import type { Answering, Program } from "../../shared/domain/program-probe";
import type { Readable, Store } from "../../shared/state/store";
import type { FaultChange, FaultState } from "../network-faults/faults";
import type { JobStatus } from "./labmr";
import type { BrokerStatus } from "./labmq";
import type { Ring, StoreAnswer } from "./labstore";
import type { Swarm } from "./swarm/swarm";

export type StoreNode = Answering<StoreAnswer>;

export interface ClusterState {
    /** undefined until the containers have been read for the first time. */
    faults: FaultState | undefined;
    /** Why they could not be read the last time. */
    problem: DrydockError | undefined;
    /** Nodes of labstore; these three in the order of the containers' names. */
    stores: readonly StoreNode[];
    /** As one of the nodes that answer sees it. */
    ring: Ring | undefined;
    /** Brokers of labmq. */
    brokers: readonly Answering<BrokerStatus>[];
    /** Masters of labmr. */
    masters: readonly Answering<JobStatus>[];
    /** Servers of data systems, by the probe that found them. Read it with `answersTo`. */
    systems: ReadonlyMap<Program<unknown>, readonly Answering<unknown>[]>;
    /** Servers of Redis, etcd and NATS. */
    roles: readonly Answering<string>[];
    /** undefined without hosts, and until they have been asked. */
    swarm: Swarm | undefined;
}

export const answersTo = <Answer>(probe: Program<Answer>, { systems }: ClusterState): readonly Answering<Answer>[] =>
    (systems.get(probe) ?? []) as readonly Answering<Answer>[];

/** The machine is asked only while somebody subscribes. */
export interface Cluster extends Readable<ClusterState> {
    /** In a lesson with hosts: whose ports the preview shows. */
    readonly previewOn: Store<Place>;
    /** The shell commands that would make the change now. Empty if there is nothing to do or it cannot be done. */
    commands(change: FaultChange): readonly string[];
    /** Resolves when the containers have been read again. Rejects with a DrydockError. */
    make(change: FaultChange): Promise<void>;
}
