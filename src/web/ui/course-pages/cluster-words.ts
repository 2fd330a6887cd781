/** What a lesson with a cluster asks of the student's device. */
import type { ClusterKind } from "../../../shared/domain/cluster-kinds";
import { CLUSTERS } from "../../../course/format/cluster-setup/registry";

/** `memory`: of the VM, in MB. */
export const clusterWords = (kind: ClusterKind, memory: number): string =>
    `${CLUSTERS[kind].title} in a VM with ${memory} MB of memory. The first start downloads about ${CLUSTERS[kind].downloadMegabytes} MB.`;

/** In GB, rounded. Only Chromium tells it, and only in a secure context. */
const deviceMemory = (): number | undefined => (navigator as Navigator & { deviceMemory?: number }).deviceMemory;

/**
 * undefined if the device has enough, or does not say. The system, the browser and the VM's disk need about twice as
 * much again as the VM. Only a warning, because the figure is rounded.
 */
export const memoryWarning = (memory: number, gigabytes = deviceMemory()): string | undefined =>
    gigabytes !== undefined && gigabytes * 1024 <= 3 * memory
        ? `This device has about ${gigabytes} GB of memory, which is probably too little for a VM with ${memory} MB.`
        : undefined;
