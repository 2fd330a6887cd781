// @packs kubernetes etcd nginx
// @prebuilt playground/kubernetes
/** Kubernetes stays healthy through long use and a frozen tab. tests/machine/packs has its restores with other clocks. */
import { expect, test } from "vitest";
import { playgroundId } from "../../src/course/format/lesson-address";
import { testFrozenTab } from "./frozen-tab";
import { kubernetesOf, rolledOut } from "./kubernetes";
import { testLongUse } from "./long-use";
import { PATIENCE, playgroundMachine } from "./playground-machine";

const WORKLOADS = `apiVersion: v1
kind: Service
metadata: { name: store }
spec: { clusterIP: None, selector: { app: store } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  replicas: 2
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: store, image: busybox, command: [sleep, 365d], volumeMounts: [{ name: data, mountPath: /data }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      containers: [{ name: agent, image: busybox, command: [sleep, 365d] }]
`;

const machine = playgroundMachine(playgroundId("kubernetes"));
const kubernetes = kubernetesOf(machine);
const { sh } = machine;

machine.afterEachTest("tail -n 20 /var/log/kubernetes/*.log; kubectl get pods,events --request-timeout 1m", () =>
    kubernetes.clear(),
);

testFrozenTab(machine, kubernetes);

test("workloads: a StatefulSet and a DaemonSet become ready, and a claim outlives its Pod", async () => {
    await machine.target.write("workloads.yaml", WORKLOADS);
    await sh("kubectl apply -f workloads.yaml");
    await rolledOut(machine, "statefulset/store");
    await rolledOut(machine, "daemonset/agent");
    expect(await sh("kubectl get statefulset store -o jsonpath='{.status.readyReplicas}'")).toBe("2");
    expect(await sh("kubectl get daemonset agent -o jsonpath='{.status.numberReady}'")).toBe("1");
    expect(await sh("kubectl get pvc -o jsonpath='{.items[*].status.phase}'")).toBe("Bound Bound");

    await sh("kubectl exec store-0 -- sh -c 'echo kept >/data/file' && kubectl delete pod store-0");
    await expect.poll(() => sh("kubectl exec store-0 -- cat /data/file"), PATIENCE).toBe("kept");
    expect(await sh("kubectl exec store-1 -- ls /data")).toBe("");
});

testLongUse(machine, kubernetes);
