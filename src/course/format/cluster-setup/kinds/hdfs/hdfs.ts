/** A NameNode and three DataNodes. */
import { msg } from "../../../../../shared/i18n/message";
import type { ClusterDefinition } from "../../definition";
import { composeScene, HADOOP_IMAGE } from "./compose-cluster";
import { hdfs } from "./roles";

export const hdfsCluster = {
    title: "HDFS",
    flag: "true: a NameNode and three DataNodes run in the VM, which gets 1024 MB.",
    playground: {
        title: msg("HDFS playground").id,
        summary: msg("A NameNode and three DataNodes, with the command hdfs.").id,
    },
    setup: () => ({
        scene: composeScene({ project: "hdfs", dataNodes: ["datanode1", "datanode2", "datanode3"], waits: 7 }),
        images: [HADOOP_IMAGE],
        memory: 1024,
    }),
    kernel: ["cgroups"],
    healthCheck: "hdfs dfsadmin -report | grep 'Live datanodes (3)'",
    roles: hdfs,
    downloadMegabytes: 140,
    setupSeconds: 420,
    builtOnRequest: true,
    // A DataNode is stale after 30 s without a heartbeat, and dead after 40 s.
    longestSkipSeconds: 20,
} satisfies ClusterDefinition;
