/** Reduces the API's objects, which have several kilobytes each, to what is shown. */
import type { ApiObject, ApiPod, ApiService, ApiWorkload } from "./api-objects";
import type { KubernetesObject, Pod, Service, Workload } from "./objects";
import { podColumns } from "./pod-columns";

function toObject({ metadata: { uid, name, namespace, ownerReferences } }: ApiObject): KubernetesObject {
    const owner = ownerReferences?.find(({ controller }) => controller);
    return { uid, name, namespace, owner: owner && { uid: owner.uid, kind: owner.kind, name: owner.name } };
}

export function toWorkload(workload: ApiWorkload): Workload {
    const revision = Number(workload.metadata.annotations?.["deployment.kubernetes.io/revision"]);
    return {
        ...toObject(workload),
        revision: Number.isInteger(revision) ? revision : undefined,
        ready: workload.status?.readyReplicas ?? 0,
        desired: workload.spec?.replicas ?? 0,
    };
}

export const toPod = (pod: ApiPod): Pod => ({
    ...toObject(pod),
    labels: pod.metadata.labels ?? {},
    ...podColumns(pod),
});

export const toService = (service: ApiService): Service => ({
    ...toObject(service),
    type: service.spec?.type ?? "ClusterIP",
    selector: service.spec?.selector ?? {},
    ports: (service.spec?.ports ?? []).map(({ port, targetPort = port, nodePort, protocol = "TCP" }) => ({
        port,
        targetPort,
        nodePort,
        protocol,
    })),
});
