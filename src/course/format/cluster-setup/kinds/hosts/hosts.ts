/** A swarm's hosts before it is formed. */
import type { ClusterDefinition } from "../../definition";
import { swarmCluster } from "../swarm/swarm";

export const hostsCluster = {
    title: "Several Docker hosts",
    setup: swarmCluster.setup,
    kernel: ["cgroups"],
    downloadMegabytes: 100,
    setupSeconds: 150,
    longestSkipSeconds: swarmCluster.longestSkipSeconds,
} satisfies ClusterDefinition;
