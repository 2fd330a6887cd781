/** A NameNode and three DataNodes. */
import { embeddedText } from "../../../../../shared/text/embedded-text";
import type { ClusterDefinition } from "../../definition";
import { commandsOf } from "../../scripts";
import { composeScene, HADOOP_IMAGE } from "./compose-cluster";
import { hdfs } from "./roles";

const rehearsal = embeddedText(new URL("./rehearsal.sh", import.meta.url));

export const hdfsCluster = {
    title: "HDFS",
    flag: "true: a NameNode and three DataNodes run in the VM, which gets 1024 MB.",
    playground: { title: "HDFS playground", summary: "A NameNode and three DataNodes, with the command hdfs." },
    setup: () => ({
        scene: composeScene({ project: "hdfs", dataNodes: ["datanode1", "datanode2", "datanode3"], waits: 7 }),
        images: [HADOOP_IMAGE],
        memory: 1024,
    }),
    kernel: ["cgroups"],
    healthCheck: "hdfs dfsadmin -report | grep 'Live datanodes (3)'",
    rehearsal: commandsOf(rehearsal),
    roles: hdfs,
    downloadMegabytes: 140,
    setupSeconds: 2_100,
    builtOnRequest: true,
    // A DataNode is stale after 30 s without a heartbeat, and dead after 40 s.
    longestSkipSeconds: 20,
} satisfies ClusterDefinition;
