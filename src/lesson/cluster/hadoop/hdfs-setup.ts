/** The setup of `cluster: { hdfs: true }`: a NameNode and three DataNodes. */
import type { ClusterSetup } from "../setup";
import { composeScene, HADOOP_IMAGE } from "./compose-cluster";

export const hdfsSetup: ClusterSetup = {
    scene: composeScene({ project: "hdfs", dataNodes: ["datanode1", "datanode2", "datanode3"], waits: 7 }),
    images: [HADOOP_IMAGE],
    memory: 1024,
};
