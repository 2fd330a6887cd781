import { onCluster } from "./cluster/on-cluster";
import type { Lesson } from "./lesson";
import {
    CASSANDRA_PLAYGROUND,
    HDFS_PLAYGROUND,
    KAFKA_PLAYGROUND,
    KUBERNETES_PLAYGROUND,
    PLAYGROUND,
    SPARK_PLAYGROUND,
    SWARM_PLAYGROUND,
} from "./lesson-address";
import { USUAL_MEMORY } from "./schema";

/** A lesson without text, steps and files. */
export const playground: Lesson = {
    id: PLAYGROUND,
    title: "Playground",
    summary: "A machine with Docker for exercises of your own.",
    version: 1,
    difficulty: "beginner",
    minutes: 0,
    objectives: [],
    requires: { lessons: [], images: [], standIns: false, memory: USUAL_MEMORY },
    open: { panes: ["editor", "terminal", "preview"], file: undefined },
    introduction: "",
    steps: [],
    start: {},
    solution: {},
};

export const clusterPlaygrounds: readonly Lesson[] = [
    onCluster({
        ...playground,
        id: SWARM_PLAYGROUND,
        title: "Swarm playground",
        summary: "Three Docker hosts in a swarm, with node1 as its manager.",
        cluster: { hosts: 3, managers: 1 },
    }),
    onCluster({
        ...playground,
        id: KUBERNETES_PLAYGROUND,
        title: "Kubernetes playground",
        summary: "A Kubernetes cluster of one node, with kubectl.",
        cluster: { kubernetes: true },
    }),
    onCluster({
        ...playground,
        id: KAFKA_PLAYGROUND,
        title: "Kafka playground",
        summary: "The brokers kafka1, kafka2 and kafka3, with kcat and Kafka's own tools.",
        cluster: { kafka: true },
    }),
    onCluster({
        ...playground,
        id: CASSANDRA_PLAYGROUND,
        title: "Cassandra playground",
        summary: "A ring of cassandra1, cassandra2 and cassandra3, with cqlsh and nodetool.",
        cluster: { cassandra: true },
    }),
    onCluster({
        ...playground,
        id: HDFS_PLAYGROUND,
        title: "HDFS playground",
        summary: "A NameNode and three DataNodes, with the command hdfs.",
        cluster: { hdfs: true },
    }),
    onCluster({
        ...playground,
        id: SPARK_PLAYGROUND,
        title: "Spark playground",
        summary: "A Spark master, two workers and HDFS, with JupyterLab on port 8888.",
        cluster: { spark: true },
    }),
];

export const playgrounds: readonly Lesson[] = [playground, ...clusterPlaygrounds];

export const playgroundOf = (id: string): Lesson | undefined => playgrounds.find(one => one.id === id);
