/** The kinds of cluster, as a list of lessons knows them. */
import type { LessonCluster } from "./cluster";

/** Each has a pack of its name, which takes long to build and to start. A site has it only on request. */
export const LARGE_KINDS = ["kubernetes", "kafka", "hdfs", "spark", "cassandra"] as const;
export type LargeKind = (typeof LARGE_KINDS)[number];

export const isLargeKind = (name: string): name is LargeKind => LARGE_KINDS.some(kind => kind === name);

export const CLUSTER_KINDS = ["hosts", "swarm", ...LARGE_KINDS] as const;
export type ClusterKind = (typeof CLUSTER_KINDS)[number];

export const kindOf = (cluster: LessonCluster): ClusterKind =>
    LARGE_KINDS.find(kind => cluster[kind]) ?? (cluster.managers ? "swarm" : "hosts");

/** A site has the prebuilt checkpoint of such a cluster only with this pack, because of its size. */
export const packWithCheckpoint = (kind: ClusterKind): LargeKind => (isLargeKind(kind) ? kind : "kubernetes");

export const CLUSTER_NAMES: Readonly<Record<ClusterKind, string>> = {
    hosts: "Several Docker hosts",
    swarm: "A swarm",
    kubernetes: "Kubernetes",
    kafka: "Kafka",
    cassandra: "Cassandra",
    hdfs: "HDFS",
    spark: "Spark",
};

/** Roughly what the first start downloads, in MB: `bench --clusters` prints it. */
export const DOWNLOAD_MEGABYTES: Readonly<Record<ClusterKind, number>> = {
    hosts: 100,
    swarm: 100,
    kubernetes: 220,
    kafka: 220,
    cassandra: 270,
    hdfs: 280,
    spark: 630,
};
