/**
 * What is typed in each cluster's playground. A waiting command shares the one emulated CPU with what it waits for, so
 * none of them repeats `docker` or `kubectl`, which take seconds to start.
 */
import { KUBERNETES_PLAYGROUND, SWARM_PLAYGROUND } from "../../../src/lesson/lesson-address";

export const CLUSTERS = ["swarm", "kubernetes"] as const;
export type Cluster = (typeof CLUSTERS)[number];

export interface Scenario {
    playground: string;
    /** Succeeds if it lists every node as Ready. */
    nodes: string;
    list: string;
    /** Creates three replicas, and ends when they run. */
    replicas: string;
    /** Is not measured. */
    beforeFault: string;
    /** The button of the Cluster panel that makes the fault, unless `recovery` makes it. */
    button?: string;
    /** Ends when three replicas run again. */
    recovery: string;
}

/** Shell that tests how many tasks run on these nodes. It costs the guest some tenths of a second. */
function tasksRun(count: number, nodes: readonly string[]): string {
    const filters = { "desired-state": { running: true }, node: Object.fromEntries(nodes.map(node => [node, true])) };
    const query = `--data-urlencode 'filters=${JSON.stringify(filters)}'`;
    const tasks = `curl -sG --unix-socket /run/docker.sock ${query} http://engine/tasks`;
    return `[ $(${tasks} | grep -o '"State":"running"' | wc -l) = ${count} ]`;
}

/** It ends up to one pause and one request later than the manager has learnt of the third task. */
const untilThreeRun = (nodes: readonly string[]): string => `until ${tasksRun(3, nodes)}; do sleep 2; done`;

const CREATE_SERVICE =
    "docker service create -d --name web --replicas 3 -p 8080:80 --init --no-resolve-image busybox httpd -f -h /tmp";

export const scenarios: Record<Cluster, Scenario> = {
    swarm: {
        playground: SWARM_PLAYGROUND,
        nodes: "docker node ls | grep -cw Ready | grep -x 3",
        list: "docker service ls",
        replicas: `${CREATE_SERVICE} && ${untilThreeRun(["node1", "node2", "node3"])}`,
        // without a task on node3 there would be nothing to recover from
        beforeFault: tasksRun(1, ["node3"]),
        button: "Unplug node3",
        // the manager goes on listing node3's task as running
        recovery: untilThreeRun(["node1", "node2"]),
    },
    kubernetes: {
        playground: KUBERNETES_PLAYGROUND,
        nodes: "kubectl get nodes | grep -w Ready",
        list: "kubectl get pods",
        replicas: "kubectl create deployment web --image=nginx --replicas=3 && kubectl rollout status deployment/web",
        // The label tells the replacement from the others: right after the deletion, the Deployment still reports three.
        beforeFault: "pod=$(kubectl get pods -o name | head -n 1) && kubectl label pods --all old=yes",
        // Ends when the replacement is Ready. `kubectl wait` is repeated only if that Pod does not exist yet.
        recovery:
            "kubectl delete $pod --wait=false && " +
            "until kubectl wait --for=condition=Ready pod -l 'old!=yes' --timeout=200s; do sleep 2; done",
    },
};
