/** The fields of the API's JSON that are read. The API leaves out what is zero or empty. */
import type { Labels } from "./objects";

export interface ApiObject {
    metadata: {
        uid: string;
        name: string;
        namespace: string;
        labels?: Labels;
        annotations?: Labels;
        deletionTimestamp?: string;
        ownerReferences?: { uid: string; kind: string; name: string; controller?: boolean }[];
    };
}

export interface ApiWorkload extends ApiObject {
    spec?: { replicas?: number };
    status?: { readyReplicas?: number };
}

export interface ApiService extends ApiObject {
    spec?: {
        type?: string;
        selector?: Labels;
        ports?: { port: number; targetPort?: number | string; nodePort?: number; protocol?: string }[];
    };
}

export interface ContainerStatus {
    name: string;
    ready?: boolean;
    started?: boolean;
    restartCount?: number;
    state?: {
        running?: object;
        waiting?: { reason?: string };
        terminated?: { reason?: string; exitCode: number; signal?: number };
    };
}

export interface ApiPod extends ApiObject {
    spec?: { containers?: { name: string }[]; initContainers?: { name: string; restartPolicy?: string }[] };
    status?: {
        phase?: string;
        reason?: string;
        conditions?: { type: string; status: string; reason?: string }[];
        containerStatuses?: ContainerStatus[];
        initContainerStatuses?: ContainerStatus[];
    };
}
