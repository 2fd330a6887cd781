/** Arranges a cluster's objects as the picture nests them. */
import type {
    KubernetesObject,
    Objects,
    Pod,
    Service,
    Workload,
} from "../../../../sandbox/inspector/kubernetes/objects";

export type ReplicaSetBox = Workload & { pods: Pod[] };

export interface Namespace {
    name: string;
    /** The latest revision comes first. */
    deployments: (Workload & { replicaSets: ReplicaSetBox[] })[];
    /** Those of no Deployment in the picture. */
    replicaSets: ReplicaSetBox[];
    /** Those of no ReplicaSet in the picture. */
    pods: Pod[];
    /** With the Pods that their selectors match. */
    services: (Service & { pods: Pod[] })[];
}

/** `default` comes first. kube-system always has the DNS Service, so it is left out unless it has Pods. */
export function namespacesOf(objects: Objects): Namespace[] {
    const { deployments, replicaSets, pods, services } = objects;
    const names = new Set([...deployments, ...replicaSets, ...pods, ...services].map(({ namespace }) => namespace));
    if (!pods.some(({ namespace }) => namespace === "kube-system")) names.delete("kube-system");
    return [...names]
        .sort((a, b) => Number(b === "default") - Number(a === "default") || a.localeCompare(b))
        .map(name => arrange(name, objects));
}

function arrange(name: string, objects: Objects): Namespace {
    const here = <T extends KubernetesObject>(all: readonly T[]) =>
        all.filter(({ namespace }) => namespace === name).sort((a, b) => a.name.localeCompare(b.name));
    const pods = here(objects.pods);
    const replicaSets = here(objects.replicaSets)
        .sort((a, b) => (b.revision ?? 0) - (a.revision ?? 0))
        .map(set => ({ ...set, pods: pods.filter(pod => owns(set, pod)) }));
    const deployments = here(objects.deployments).map(deployment => ({
        ...deployment,
        replicaSets: replicaSets.filter(set => owns(deployment, set)),
    }));
    return {
        name,
        deployments,
        replicaSets: replicaSets.filter(set => !deployments.some(deployment => owns(deployment, set))),
        pods: pods.filter(pod => !replicaSets.some(set => owns(set, pod))),
        services: here(objects.services).map(service => ({
            ...service,
            pods: pods.filter(pod => selects(service, pod)),
        })),
    };
}

const owns = ({ uid }: KubernetesObject, { owner }: KubernetesObject): boolean => owner?.uid === uid;

function selects({ selector }: Service, { labels }: Pod): boolean {
    const wanted = Object.entries(selector);
    return wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value);
}
