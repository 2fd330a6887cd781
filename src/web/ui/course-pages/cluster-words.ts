/** What lessons, above all those with a cluster, ask of the student's device. */
import type { ClusterKind } from "../../../shared/domain/cluster-kinds";
import { t } from "../../../shared/i18n/translate";
import { msg, type Message } from "../../../shared/i18n/message";
import { CLUSTERS } from "../../../course/format/cluster-setup/registry";
import { USUAL_MEMORY } from "../../../course/format/schema/schema";

/** The other titles are names of products. */
const TITLES: Partial<Record<ClusterKind, Message>> = { hosts: msg("Several Docker hosts"), swarm: msg("A swarm") };

/** `memory`: of the VM, in MB. */
export const clusterWords = (kind: ClusterKind, memory: number): string =>
    t("{cluster} in a VM with {memory} MB of memory. The first start downloads about {download} MB.", {
        cluster: TITLES[kind] ?? CLUSTERS[kind].title,
        memory,
        download: CLUSTERS[kind].downloadMegabytes,
    });

/** In GB, rounded. Only Chromium tells it, and only in a secure context. */
export const deviceMemory = (): number | undefined => (navigator as Navigator & { deviceMemory?: number }).deviceMemory;

/**
 * undefined if the device has enough, or does not say. The system, the browser and the VM's disk need about twice as
 * much again as the VM. Only a warning, because the figure is rounded.
 */
export const memoryWarning = (memory: number, gigabytes = deviceMemory()): string | undefined =>
    gigabytes !== undefined && gigabytes * 1024 <= 3 * memory
        ? t(
              "This device has about {gigabytes, number} GB of memory, which is probably too little for a VM with {memory} MB.",
              { gigabytes, memory },
          )
        : undefined;

/** In GB: the smallest usual size of a device that gets no warning. */
const deviceFor = (memory: number): number => [2, 4].find(gigabytes => !memoryWarning(memory, gigabytes)) ?? 8;

export function courseNeeds(lessons: readonly { memory?: number }[]): string {
    const needs = lessons.map(({ memory = USUAL_MEMORY }) => deviceFor(memory));
    const [least = deviceFor(USUAL_MEMORY), ...larger] = [...new Set(needs)].sort((one, other) => one - other);
    if (larger.length === 0) return t("Needs a device with at least {least} GB of memory.", { least });
    const [size, largest] = larger as [number, number?];
    const countOf = (gigabytes: number): number => needs.filter(one => one === gigabytes).length;
    return largest === undefined
        ? t(
              "Needs a device with at least {least} GB of memory; {size} GB for {count, plural, one {# lesson} other {# lessons}}.",
              { least, size, count: countOf(size) },
          )
        : t(
              "Needs a device with at least {least} GB of memory; {size} GB for {count, plural, one {# lesson} other {# lessons}}; {largest} GB for {largestCount, plural, one {# lesson} other {# lessons}}.",
              { least, size, count: countOf(size), largest, largestCount: countOf(largest) },
          );
}
