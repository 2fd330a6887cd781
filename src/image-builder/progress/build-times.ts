/**
 * Every figure behind an estimate, in seconds on two cores. All were measured: see "Building and testing" and "Clusters" in
 * docs/performance.md. Of a range, this is the upper end.
 */
export const BUILD_SECONDS = {
    /** By name. Those of the core that are not listed are short, or run beside a longer one. */
    stages: {
        kernel: 600,
        "guest-root": 204,
        "base-root": 126,
        "hub-debian": 29,
        "hub-busybox": 377,
        "hub-python": 140,
        disk: 28,
        chunks: 137,
        /** With the stage "base" that follows it. */
        snapshot: 180,
        rehearsal: 240,
        "kubernetes-programs": 450,
    } as Readonly<Record<string, number>>,
    /** A cluster's setup, by its kind. */
    clusters: { swarm: 150, kubernetes: 540, kafka: 2_100, cassandra: 2_700, hdfs: 2_100, spark: 4_980 },
    /** Precompiling a cluster's commands. */
    clusterRehearsal: 300,
} as const;

/** Of a pack by itself. Only Kubernetes' was measured; the Python image stands for all others. */
export const packSeconds = (name: string): number =>
    BUILD_SECONDS.stages[name === "kubernetes" ? "kubernetes-programs" : "hub-python"]!;

/** undefined: it was not measured. */
export function stageSeconds(stage: string): number | undefined {
    const { stages, clusters, clusterRehearsal } = BUILD_SECONDS;
    if (stage.startsWith("rehearsal-")) return clusterRehearsal;
    const cluster = Object.entries(clusters).find(([kind]) => stage === `lesson-cluster-${kind}`);
    return cluster?.[1] ?? stages[stage];
}
