/** A sandbox's Pod. The chart's admission policy (vm-images/deploy/chart) allows no other, so change them together. */
import type { V1Pod } from "@kubernetes/client-node";
import {
    DISK_VOLUME,
    GROUP_LABEL,
    LAUNCHER_MEMORY,
    launcherArguments,
    STOP_SECONDS,
    type SandboxContainer,
    type SandboxSpec,
} from "./driver";
import type { PodSettings } from "./kubernetes-pod-file";

export const CONTAINER_NAME = "sandbox";

/** Cores, MB and MB. Sandboxes are idle most of the time, so they reserve far less than their limits. */
const REQUESTS = { cpus: 0.05, memory: 256, disk: 1024 };

/** MB beyond the disk's file, so that a student who fills the disk is not evicted for it. */
const VOLUME_MARGIN = 256;

/** Any other name would be looked up on Docker Hub, where it may be a stranger's, and the Pod is privileged. */
const namesRegistry = (image: string): boolean => /^([^/]*[.:][^/]*|localhost)\//.test(image);

export function sandboxPod(group: string, name: string, spec: SandboxSpec, settings: PodSettings): V1Pod {
    const { requests, ...scheduling } = settings;
    return {
        metadata: { name, labels: { [GROUP_LABEL]: group } },
        spec: {
            ...scheduling,
            nodeSelector: { "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", ...scheduling.nodeSelector },
            runtimeClassName: spec.runtime,
            restartPolicy: "Never",
            terminationGracePeriodSeconds: STOP_SECONDS,
            automountServiceAccountToken: false,
            enableServiceLinks: false,
            containers: [
                {
                    name: CONTAINER_NAME,
                    image: spec.image,
                    imagePullPolicy: namesRegistry(spec.image) ? "IfNotPresent" : "Never",
                    args: launcherArguments(spec),
                    securityContext: { privileged: true },
                    terminationMessagePolicy: "FallbackToLogsOnError",
                    resources: {
                        requests: {
                            cpu: String(Math.min(REQUESTS.cpus, spec.cpus)),
                            memory: `${Math.min(REQUESTS.memory, spec.memory)}Mi`,
                            "ephemeral-storage": `${Math.min(REQUESTS.disk, spec.disk)}Mi`,
                            ...requests,
                        },
                        limits: { cpu: String(spec.cpus), memory: `${spec.memory + LAUNCHER_MEMORY}Mi` },
                    },
                    volumeMounts: [{ name: "disk", mountPath: DISK_VOLUME }],
                },
            ],
            volumes: [{ name: "disk", emptyDir: { sizeLimit: `${spec.disk + VOLUME_MARGIN}Mi` } }],
        },
    };
}

export function containerOf(pod: V1Pod): SandboxContainer {
    const { name, uid, creationTimestamp, deletionTimestamp } = pod.metadata!;
    const { phase, containerStatuses, conditions, message } = pod.status ?? {};
    const { running, waiting, terminated } = containerStatuses?.find(one => one.name === CONTAINER_NAME)?.state ?? {};
    // a watch gives times as strings, and a list as dates
    const identity = { name: name!, id: uid!, created: new Date(creationTimestamp!).getTime() };
    if (deletionTimestamp || terminated || phase === "Failed" || phase === "Succeeded") {
        const exit = terminated?.exitCode
            ? `${terminated.reason ?? "Error"}, status ${terminated.exitCode}`
            : undefined;
        return { ...identity, state: "exited", problem: message || terminated?.message?.trim() || exit };
    }
    if (running) return { ...identity, state: "running" };
    const unscheduled = conditions?.find(({ type, status }) => type === "PodScheduled" && status === "False");
    const problem =
        waiting?.reason === "ErrImageNeverPull"
            ? `The node lacks the image ${pod.spec?.containers[0]?.image}, which is pulled only if its name includes a registry.`
            : (waiting ?? unscheduled)?.message;
    return { ...identity, state: "starting", problem };
}
