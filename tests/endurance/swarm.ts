import { expect } from "vitest";
import { HOSTS } from "../../src/shared/domain/hosts";
import { serverOf, type App, type Orchestrator } from "./orchestrator";
import { PATIENCE, type PlaygroundMachine } from "./playground-machine";

/** As in "node1 Ready". */
export const nodeStates = async ({ sh }: PlaygroundMachine): Promise<string[]> =>
    (await sh("docker node ls --format '{{.Hostname}} {{.Status}}'")).split("\n").sort();

/** A host takes one replica of a service, so three replicas prove that all three hosts work. */
export function swarmOf(machine: PlaygroundMachine): Orchestrator {
    const { sh, vm } = machine;
    const runs = async ({ name }: App, replicas: number) => {
        const hosts = async () => {
            const tasks = await sh(
                `docker service ps -f desired-state=running --format '{{.Node}} {{.CurrentState}}' ${name}`,
            );
            return [...new Set(tasks.match(/^node\d(?= Running)/gm) ?? [])];
        };
        await expect.poll(hosts, PATIENCE).toHaveLength(replicas);
    };
    return {
        async nodesAreReady() {
            await expect.poll(() => nodeStates(machine), PATIENCE).toEqual(HOSTS.map(host => `${host} Ready`));
        },
        async create(app, replicas) {
            await sh(
                `docker service create -d --name ${app.name} --replicas ${replicas} --replicas-max-per-node 1 -p ${app.port}:80 ` +
                    `--env VERSION=1 --no-resolve-image --stop-grace-period 1s busybox sh -c '${serverOf(app)}'`,
            );
            await runs(app, replicas);
        },
        async scale(app, replicas) {
            await sh(`docker service scale -d ${app.name}=${replicas}`);
            await runs(app, replicas);
        },
        async update({ name }, version) {
            await sh(`docker service update -d --no-resolve-image --env-add VERSION=${version} ${name}`);
            const state = () => sh(`docker service inspect -f '{{.UpdateStatus.State}}' ${name}`);
            await expect.poll(state, PATIENCE).toBe("completed");
        },
        async clear() {
            await sh("docker service ls -q | xargs -r docker service rm");
            const containers = HOSTS.map(host => `on ${host} docker ps -q`).join(" && ");
            await expect.poll(() => vm(containers), PATIENCE).toBe("");
        },
        // the VM sees the processes of its hosts
        components: () => vm("pgrep -lx 'dockerd|containerd'"),
    };
}
