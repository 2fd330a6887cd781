/** The command line of `bench --clusters`. */
import { usage } from "../../../src/shared/node/usage";
import { againstOf, readingOf, runsOf } from "../flags";
import { CLUSTERS, type Cluster } from "./scenarios";

export interface ClusterFlags {
    clusters: string;
    runs?: string | undefined;
    against?: string | undefined;
    reading?: string | undefined;
}

export interface ClusterOptions {
    clusters: Cluster[];
    /** Visits to each cluster. */
    runs: number;
    /** The address of another version. */
    against: string | undefined;
    /** Seconds between the listing of nodes and the next command. */
    reading: number;
}

const KNOWN = ["clusters", "runs", "against", "reading", "json"];

/** Throws "cli.usage". */
export function clusterOptions(flags: ClusterFlags): ClusterOptions {
    const foreign = Object.keys(flags).find(name => !KNOWN.includes(name));
    if (foreign !== undefined) throw usage("bench", `--clusters does not go with --${foreign}`);
    const names: readonly string[] = flags.clusters === "all" ? CLUSTERS : flags.clusters.split(",");
    const clusters = [...new Set(names)].map(name => {
        const cluster = CLUSTERS.find(one => one === name);
        if (!cluster) throw usage("bench", `there is no cluster "${name}". Choose from: ${CLUSTERS.join(", ")}, all`);
        return cluster;
    });
    return { clusters, runs: runsOf(flags.runs), against: againstOf(flags.against), reading: readingOf(flags.reading) };
}
