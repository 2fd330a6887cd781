/**
 * The figures behind estimates, in seconds on two cores. All were measured: see "Building and testing" and "Clusters" in
 * docs/reference/performance.md. Of a range, this is the upper end. Each kind of cluster has its own `setupSeconds`.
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
    compile: { kernel: 600, busybox: 377 },
    /** Precompiling a cluster's commands. */
    clusterRehearsal: 300,
} as const;

/** Of a pack by itself. Only Kubernetes' was measured; the Python image stands for all others. */
export const packSeconds = (name: string): number =>
    BUILD_SECONDS.stages[name === "kubernetes" ? "kubernetes-programs" : "hub-python"]!;

/** undefined: it was not measured. */
export function stageSeconds(stage: string): number | undefined {
    const { stages, clusterRehearsal } = BUILD_SECONDS;
    if (stage.startsWith("rehearsal-")) return clusterRehearsal;
    return stages[stage];
}
