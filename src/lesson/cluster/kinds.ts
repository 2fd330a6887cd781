/** The kinds of cluster, as a list of lessons knows them. */
import type { LessonCluster } from "./cluster";

export const CLUSTER_KINDS = ["hosts", "swarm", "kubernetes"] as const;
export type ClusterKind = (typeof CLUSTER_KINDS)[number];

export const kindOf = ({ kubernetes, managers }: LessonCluster): ClusterKind =>
    kubernetes ? "kubernetes" : managers ? "swarm" : "hosts";

/** Roughly what the first start downloads, in MB: `bench --clusters` prints it. */
export const DOWNLOAD_MEGABYTES: Readonly<Record<ClusterKind, number>> = { hosts: 100, swarm: 100, kubernetes: 220 };
