/**
 * The figures behind estimates, in seconds on two cores. All were measured: see "Building and testing" and "Clusters" in
 * docs/reference/performance.md. Of a range, this is the upper end. Each kind of cluster has its own `setupSeconds`.
 */
export const BUILD_SECONDS = {
    /** The stages of the first image, by name. Those that are not listed are short, or run beside a longer one. */
    first: {
        agent: 124,
        "base-root": 45,
        "guest-root": 28,
        "hub-python": 45,
        disk: 9,
        /** With the stage "base" that follows it. */
        snapshot: 113,
    } as Readonly<Record<string, number>>,
    /** The stages that follow it. A base with layers has a larger disk. */
    stages: {
        disk: 28,
        "compressed-base": 200,
        prefetch: 60,
        "linked-system": 190,
        "linked-python": 58,
        "linked-node": 103,
        debs: 69,
        "hub-cassandra": 1293,
        "hub-golang": 643,
        "hub-hadoop": 812,
        "hub-kafka": 445,
        "hub-mariadb": 52,
        "hub-maven": 136,
        "hub-node": 182,
        "hub-openjdk": 403,
        "hub-rabbitmq": 183,
        "hub-spark": 2463,
        "hub-python-full": 70,
        "kubernetes-programs": 450,
    } as Readonly<Record<string, number>>,
} as const;

const LONGEST_STAGES: Partial<Record<string, string>> = {
    kubernetes: "kubernetes-programs",
    apt: "debs",
    hdfs: "hub-hadoop",
};

/** Of a pack by itself. The Python image stands for those that were not measured. */
export const packSeconds = (name: string): number =>
    stageSeconds(LONGEST_STAGES[name] ?? `hub-${name}`) ?? stageSeconds("hub-python")!;

/** undefined: it was not measured. */
export function stageSeconds(stage: string): number | undefined {
    const { first, stages } = BUILD_SECONDS;
    return stages[stage] ?? first[stage];
}
