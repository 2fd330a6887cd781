/** What the Inspector shows of a Kubernetes cluster. */
import type { DrydockError } from "../../../shared/errors";

export type Labels = Readonly<Record<string, string>>;

export interface KubernetesObject {
    uid: string;
    name: string;
    namespace: string;
    /** Its controller. */
    owner: { uid: string; kind: string; name: string } | undefined;
}

/** A Deployment or a ReplicaSet. */
export interface Workload extends KubernetesObject {
    /** undefined in a ReplicaSet that no Deployment has made. */
    revision: number | undefined;
    ready: number;
    desired: number;
}

export interface Pod extends KubernetesObject {
    labels: Labels;
    /** The column STATUS of `kubectl get pods`. */
    status: string;
    /** How many of its `containers` are ready. */
    ready: number;
    containers: number;
    restarts: number;
}

export interface Service extends KubernetesObject {
    type: string;
    ports: readonly { port: number; targetPort: number | string; nodePort: number | undefined; protocol: string }[];
    /** Empty: it selects nothing, and its endpoints are set in another way. */
    selector: Labels;
}

export interface Objects {
    deployments: readonly Workload[];
    replicaSets: readonly Workload[];
    pods: readonly Pod[];
    services: readonly Service[];
}

export interface KubernetesState extends Objects {
    /** Whether every kind has been listed once. */
    known: boolean;
    /** Why the objects may be out of date. */
    problem: DrydockError | undefined;
    /** A kind has more than `MOST_OBJECTS`, and the rest is left out. */
    truncated: boolean;
}

/** Of each kind. The node runs 110 Pods at most. */
export const MOST_OBJECTS = 300;

export const noObjects: KubernetesState = {
    known: false,
    problem: undefined,
    truncated: false,
    deployments: [],
    replicaSets: [],
    pods: [],
    services: [],
};
