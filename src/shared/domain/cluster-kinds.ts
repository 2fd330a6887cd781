/**
 * The names of the kinds of cluster, for the VM and the entry chunk, which recognise checkpoints and playgrounds by name
 * and cannot load the definitions. The compiler keeps this list equal to the registry's keys. In the course's order.
 */
export const CLUSTER_KINDS = ["hosts", "swarm", "kubernetes", "kafka", "hdfs", "spark", "cassandra"] as const;
export type ClusterKind = (typeof CLUSTER_KINDS)[number];
