/** Sandboxes as Pods of one namespace. */
import type { Duplex } from "node:stream";
import { GROUP_LABEL, STOP_SECONDS, type Driver, type SandboxContainer } from "./driver";
import { ask, openCluster, reasonOf } from "./kubernetes-cluster";
import { connectToPod } from "./kubernetes-exec";
import { containerOf, sandboxPod } from "./kubernetes-pod";
import { readPodFile } from "./kubernetes-pod-file";
import { PodWatch } from "./kubernetes-watch";

/** Contacts nothing yet. Rejects with "sandboxes.pod-file" or "sandboxes.no-cluster". */
export async function openKubernetesDriver({ podFile }: { podFile?: string | undefined }): Promise<Driver> {
    const settings = podFile === undefined ? {} : await readPodFile(podFile);
    const cluster = openCluster();
    const { api, namespace } = cluster;
    const watches = new Map<string, PodWatch>();
    const watchOf = (group: string): PodWatch => {
        if (!watches.has(group)) watches.set(group, new PodWatch(cluster, group));
        return watches.get(group)!;
    };
    /** Turns these refusals into undefined. */
    const allowing =
        (...reasons: string[]) =>
        (thrown: unknown): undefined => {
            if (!reasons.includes(reasonOf(thrown))) throw thrown;
        };
    return {
        list: (group): Promise<SandboxContainer[]> => watchOf(group).list(),

        async create(group, name, spec): Promise<boolean> {
            const body = sandboxPod(group, name, spec, settings);
            const pod = await ask(cluster, `create the Pod ${name}`, options =>
                api.createNamespacedPod({ namespace, body }, options).catch(allowing("AlreadyExists")),
            );
            if (pod) watchOf(group).anticipate(pod, containerOf(pod));
            return pod !== undefined;
        },

        async remove(container): Promise<void> {
            const { name, id } = container;
            // "Conflict": the name has passed to another Pod
            const body = { gracePeriodSeconds: STOP_SECONDS, preconditions: { uid: id } };
            const pod = await ask(cluster, `delete the Pod ${name}`, options =>
                api.deleteNamespacedPod({ namespace, name, body }, options).catch(allowing("NotFound", "Conflict")),
            );
            const group = pod?.metadata?.labels?.[GROUP_LABEL];
            if (pod && group !== undefined) watchOf(group).anticipate(pod, { ...container, state: "exited" });
        },

        connect: ({ name }): Promise<Duplex> => connectToPod(cluster, name),

        close(): void {
            for (const watch of watches.values()) watch.close();
        },
    };
}
