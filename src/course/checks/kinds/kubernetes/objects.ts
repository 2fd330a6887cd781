/** The kinds of objects that a check can ask for, and the parts of their JSON that it reads. */
import { msg, type Message } from "../../../../shared/i18n/message";

/** API group and version, and the name in a URL. */
export const resources = {
    Pod: ["v1", "pods"],
    Deployment: ["apps/v1", "deployments"],
    ReplicaSet: ["apps/v1", "replicasets"],
    StatefulSet: ["apps/v1", "statefulsets"],
    DaemonSet: ["apps/v1", "daemonsets"],
    Job: ["batch/v1", "jobs"],
    CronJob: ["batch/v1", "cronjobs"],
    Service: ["v1", "services"],
    EndpointSlice: ["discovery.k8s.io/v1", "endpointslices"],
    ConfigMap: ["v1", "configmaps"],
    Secret: ["v1", "secrets"],
    PersistentVolumeClaim: ["v1", "persistentvolumeclaims"],
    Namespace: ["v1", "namespaces"],
    ServiceAccount: ["v1", "serviceaccounts"],
    Role: ["rbac.authorization.k8s.io/v1", "roles"],
    RoleBinding: ["rbac.authorization.k8s.io/v1", "rolebindings"],
    Ingress: ["networking.k8s.io/v1", "ingresses"],
    NetworkPolicy: ["networking.k8s.io/v1", "networkpolicies"],
    ResourceQuota: ["v1", "resourcequotas"],
    LimitRange: ["v1", "limitranges"],
    HorizontalPodAutoscaler: ["autoscaling/v2", "horizontalpodautoscalers"],
} as const;

export type Kind = keyof typeof resources;

export const isKind = (name: string): name is Kind => Object.hasOwn(resources, name);

export type Labels = Record<string, string>;

export interface Condition {
    type: string;
    status: string;
    reason?: string;
    message?: string;
}

export interface Container {
    name: string;
    image?: string;
    ports?: { name?: string; containerPort: number }[];
}

export interface PodSpec {
    containers?: Container[];
    initContainers?: Container[];
    volumes?: { persistentVolumeClaim?: { claimName: string } }[];
    restartPolicy?: string;
}

interface ContainerState {
    waiting?: { reason?: string; message?: string };
    running?: { startedAt?: string };
    terminated?: { exitCode: number; reason?: string; message?: string };
}

export interface ContainerStatus {
    name: string;
    image?: string;
    ready?: boolean;
    restartCount?: number;
    state?: ContainerState;
    lastState?: ContainerState;
}

/** One type for all kinds: the API leaves out whatever is empty, so nearly everything is optional anyway. */
export interface ApiObject {
    metadata: {
        name: string;
        uid?: string;
        generation?: number;
        deletionTimestamp?: string;
        labels?: Labels;
        annotations?: Labels;
        ownerReferences?: { kind: string; name: string; uid: string }[];
    };
    spec?: PodSpec & {
        replicas?: number;
        paused?: boolean;
        template?: { spec?: PodSpec };
        jobTemplate?: { spec?: { template?: { spec?: PodSpec } } };
        type?: string;
        /** Labels only in a Service. */
        selector?: Record<string, unknown>;
        ports?: { port: number; targetPort?: number | string; protocol?: string }[];
    };
    status?: {
        phase?: string;
        message?: string;
        podIP?: string;
        conditions?: Condition[];
        containerStatuses?: ContainerStatus[];
        initContainerStatuses?: ContainerStatus[];
        observedGeneration?: number;
        replicas?: number;
        updatedReplicas?: number;
        availableReplicas?: number;
        desiredNumberScheduled?: number;
        currentNumberScheduled?: number;
        updatedNumberScheduled?: number;
        numberAvailable?: number;
    };
    /** Of an EndpointSlice. */
    endpoints?: { conditions?: { ready?: boolean } }[] | null;
}

export const isTerminating = (object: ApiObject): boolean => object.metadata.deletionTimestamp !== undefined;

export const isOwnedBy = (object: ApiObject, owner: ApiObject): boolean =>
    object.metadata.ownerReferences?.some(one => one.uid === owner.metadata.uid) ?? false;

export const conditionOf = (object: ApiObject, type: string, status = "True"): Condition | undefined =>
    object.status?.conditions?.find(one => one.type === type && one.status === status);

/** Of a Pod, or of the Pods that the object makes. */
export function containersOf({ spec }: ApiObject): Container[] {
    const pod = spec?.jobTemplate?.spec?.template?.spec ?? spec?.template?.spec ?? spec;
    return [...(pod?.containers ?? []), ...(pod?.initContainers ?? [])];
}

/** "app=web,tier=front", as in a selector. */
export const writeLabels = (labels: Record<string, unknown> = {}): string =>
    Object.entries(labels)
        .map(([name, value]) => `${name}=${String(value)}`)
        .join(",");

export const podCount = (pods: number): Message =>
    msg("{pods, plural, =0 {no Pods} one {one Pod} other {# Pods}}", { pods });
