import { expect, test } from "vitest";
import {
    noObjects,
    type KubernetesObject,
    type Labels,
    type Pod,
    type Service,
    type Workload,
} from "../../../../../src/sandbox/inspector/kubernetes/objects";
import { namespacesOf } from "../../../../../src/web/ui/inspector/kubernetes/namespaces";
import { healthOf } from "../../../../../src/web/ui/inspector/kubernetes/words";

const object = (name: string, owner?: string): KubernetesObject => ({
    uid: name,
    name,
    namespace: "default",
    owner: owner === undefined ? undefined : { uid: owner, kind: "Owner", name: owner },
});
const workload = (name: string, owner?: string, revision?: number): Workload => ({
    ...object(name, owner),
    revision,
    ready: 1,
    desired: 1,
});
const pod = (name: string, owner?: string, labels: Labels = {}): Pod => ({
    ...object(name, owner),
    labels,
    status: "Running",
    ready: 1,
    containers: 1,
    restarts: 0,
});
const service = (name: string, selector: Labels): Service => ({
    ...object(name),
    type: "ClusterIP",
    ports: [],
    selector,
});
const names = (all: readonly { name: string }[]) => all.map(({ name }) => name);

test("objects are nested in their owners, and none is lost", () => {
    const [only] = namespacesOf({
        deployments: [workload("web")],
        replicaSets: [workload("web-a", "web", 2), workload("web-b", "web", 10), workload("orphan", "gone")],
        pods: [pod("b2", "web-b"), pod("b1", "web-b"), pod("o1", "orphan"), pod("bare"), pod("job-1", "job")],
        services: [],
    });
    expect(only).toMatchObject({
        deployments: [
            {
                replicaSets: [
                    { name: "web-b", pods: [{ name: "b1" }, { name: "b2" }] },
                    { name: "web-a", pods: [] },
                ],
            },
        ],
        replicaSets: [{ name: "orphan", pods: [{ name: "o1" }] }],
        pods: [{ name: "bare" }, { name: "job-1" }],
    });
});

test("a Service has the Pods of its namespace that have all labels of its selector", () => {
    const labels = { app: "web", tier: "front" };
    const [first] = namespacesOf({
        ...noObjects,
        pods: [
            pod("both", undefined, labels),
            pod("one", undefined, { app: "web" }),
            { ...pod("elsewhere", undefined, labels), namespace: "a" },
        ],
        services: [service("a", labels), service("b", { app: "web" }), service("c", { app: "wbe" }), service("d", {})],
    });
    expect(first?.services.map(({ pods }) => names(pods))).toEqual([["both"], ["both", "one"], [], []]);
});

test("kube-system is shown only with Pods", () => {
    const services = [{ ...service("kube-dns", {}), namespace: "kube-system" }, service("kubernetes", {})];
    expect(names(namespacesOf({ ...noObjects, services }))).toEqual(["default"]);
    const pods = [{ ...pod("a"), namespace: "kube-system" }];
    expect(names(namespacesOf({ ...noObjects, services, pods }))).toEqual(["default", "kube-system"]);
});

test.each([
    ["Running", 1, "ready"],
    ["Running", 0, "waiting"],
    ["Init:0/1", 0, "waiting"],
    ["Completed", 0, "completed"],
    ["Init:Error", 0, "failing"],
    ["ImagePullBackOff", 0, "failing"],
])("a Pod that is %s with %i of 1 ready is %s", (status, ready, health) => {
    expect(healthOf({ ...pod("a"), status, ready })).toBe(health);
});
