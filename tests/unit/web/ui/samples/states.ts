/** Clusters with healthy and failed parts. labstore's responses are recorded; the others are made up. */
import { cassandra } from "../../../../../src/course/format/cluster-setup/kinds/cassandra/roles";
import { hdfs } from "../../../../../src/course/format/cluster-setup/kinds/hdfs/roles";
import { kafka } from "../../../../../src/course/format/cluster-setup/kinds/kafka/roles";
import type { ClusterState } from "../../../../../src/sandbox/cluster-state/cluster";
import {
    noObjects,
    type KubernetesObject,
    type KubernetesState,
} from "../../../../../src/sandbox/inspector/kubernetes/objects";
import type { FaultNode, FaultState } from "../../../../../src/sandbox/network-faults/faults";
import type { Program } from "../../../../../src/shared/domain/program-probe";
import { hostContainers } from "../../../sandbox/cluster-state/hosts";
import { addressOf, containers, stores } from "../../../sandbox/cluster-state/nodes";
import recorded from "../../../sandbox/cluster-state/recorded";

const withCut = (nodes: FaultNode[]): FaultState => ({
    nodes,
    links: [{ from: nodes[0]!.name, to: nodes[1]!.name, cut: true, delay: 0, loss: 0 }],
    apart: [],
});

function system<Answer>(program: Program<Answer>, ...answers: Answer[]): Partial<ClusterState> {
    const servers = answers.map((answer, at) => ({
        container: containers[at]!.name,
        silent: undefined,
        current: true,
        answer,
    }));
    return { faults: withCut(containers), systems: new Map([[program, servers]]) };
}

const node = { state: "ready", availability: "active", unreachable: false };
const task = { id: "1", name: "web.1", state: "running", unwanted: false, error: undefined };

export const clusters: Record<string, Partial<ClusterState>> = {
    swarm: {
        faults: withCut(hostContainers("node3")),
        swarm: {
            hosts: [
                { name: "node1", role: "leader", node, tasks: [task] },
                { name: "node2", role: "worker", node, tasks: [{ ...task, unwanted: true }] },
                { name: "node3", role: "worker", node: { ...node, state: "down" }, tasks: [] },
            ],
            unplaced: [{ ...task, name: "web.2", state: "pending", error: "no suitable node" }],
            problem: { kind: "no-leader", host: "node1" },
        },
    },
    kafka: system(
        kafka,
        [
            { topic: "orders", partition: 0, leader: 2, replicas: [1, 2], inSync: [1, 2] },
            { topic: "orders", partition: 1, leader: undefined, replicas: [1, 2], inSync: [1] },
        ],
        [],
    ),
    cassandra: system(
        cassandra,
        { cluster_name: "lab", tokens: ["-4611686018427387904"] },
        { cluster_name: "lab", tokens: ["0", "100"] },
    ),
    hdfs: system(hdfs, {
        complete: false,
        blocks: [
            { file: "/data/words.txt", index: 0, addresses: [addressOf("b"), addressOf("c")] },
            { file: "/data/words.txt", index: 1, addresses: [] },
        ],
    }),
    labstore: { faults: withCut(containers), stores: await stores(), ring: recorded.a.ring },
};

const object = (name: string, owner?: string): KubernetesObject => ({
    uid: name,
    name,
    namespace: "default",
    owner: owner === undefined ? undefined : { uid: owner, kind: "Owner", name: owner },
});

export const kubernetes: KubernetesState = {
    ...noObjects,
    known: true,
    deployments: [{ ...object("web"), revision: 2, ready: 1, desired: 4 }],
    replicaSets: [
        { ...object("web-5d9c7b6f4", "web"), revision: 2, ready: 1, desired: 4 },
        { ...object("web-7f8b9c5d6", "web"), revision: 1, ready: 0, desired: 0 },
    ],
    pods: ["Running", "Pending", "ImagePullBackOff", "Completed", "Terminating"].map((status, at) => ({
        ...object(`web-5d9c7b6f4-x2kq${at}`, "web-5d9c7b6f4"),
        labels: { app: "web" },
        status,
        ready: status === "Running" ? 1 : 0,
        containers: 1,
        restarts: at,
    })),
    services: ["web", "typo"].map(app => ({
        ...object(`${app}-service`),
        type: "NodePort",
        ports: [{ port: 80, targetPort: 5000, nodePort: 30080, protocol: "TCP" }],
        selector: { app },
    })),
};
