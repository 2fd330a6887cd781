import { expect } from "vitest";
import { serverOf, type App, type Orchestrator } from "./orchestrator";
import { PATIENCE, type PlaygroundMachine } from "./playground-machine";

const manifestOf = (app: App, replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${app.name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${app.name} } }
  template:
    metadata: { labels: { app: ${app.name} } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox
          command: [sh, -c, "${serverOf(app)}"]
          env: [{ name: VERSION, value: "1" }]
---
apiVersion: v1
kind: Service
metadata: { name: ${app.name} }
spec: { type: NodePort, selector: { app: ${app.name} }, ports: [{ port: 80, nodePort: ${app.port} }] }
`;

/** `object`: as in "deployment/web". */
export const rolledOut = ({ sh }: PlaygroundMachine, object: string): Promise<string> =>
    sh(`kubectl rollout status ${object} --timeout=${PATIENCE.timeout}ms`);

export function kubernetesOf(machine: PlaygroundMachine): Orchestrator {
    const { sh } = machine;
    const runs = async ({ name }: App, replicas: number) => {
        await rolledOut(machine, `deployment/${name}`);
        expect(await sh(`kubectl get deployment ${name} -o jsonpath='{.status.readyReplicas}'`)).toBe(String(replicas));
    };
    return {
        async nodesAreReady() {
            await expect.poll(() => sh("kubectl get nodes --no-headers"), PATIENCE).toMatch(/^drydock +Ready /m);
        },
        async create(app, replicas) {
            await machine.target.write(`${app.name}.yaml`, manifestOf(app, replicas));
            await sh(`kubectl apply -f ${app.name}.yaml`);
            await runs(app, replicas);
        },
        async scale(app, replicas) {
            await sh(`kubectl scale deployment/${app.name} --replicas=${replicas}`);
            await runs(app, replicas);
        },
        async update({ name }, version) {
            await sh(`kubectl set env deployment/${name} VERSION=${version}`);
            await rolledOut(machine, `deployment/${name}`);
        },
        async clear() {
            await sh(
                "kubectl delete deployments,statefulsets,daemonsets --all && kubectl delete services -l '!provider'",
            );
            await expect.poll(() => sh("kubectl get pods -o name"), PATIENCE).toBe("");
        },
        // component.sh logs each exit. grep's status is 1 without a match, and 2 without the logs.
        components: () => sh("grep -E '^[a-z-]+ exited with code' /var/log/kubernetes/*.log; [ $? -le 1 ]"),
    };
}
