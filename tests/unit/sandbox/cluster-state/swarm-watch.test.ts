import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Host } from "../../../../src/shared/domain/hosts";
import { SwarmWatch } from "../../../../src/sandbox/cluster-state/swarm/swarm-watch";
import { onHost } from "../../../../src/machine/guest/cluster-access/on-host";
import { agentOf, hostContainers, NO_LEADER, NO_SWARM, WORKER, type Engine } from "./hosts";

const at = (second: number) => new Date(second * 1000).toISOString();

const node = (name: Host, role: "leader" | "manager" | "worker", state = "ready", second = 1) => ({
    ID: `${name}-${second}`,
    CreatedAt: at(second),
    Spec: { Role: role === "worker" ? role : "manager", Availability: "active" },
    Description: { Hostname: name },
    Status: { State: state },
    ...(role === "worker" ? {} : { ManagerStatus: { Leader: role === "leader", Reachability: "reachable" } }),
});

const task = (second: number, slot: number, on: Host | undefined, desired: string, state: string, error?: string) => ({
    ID: `task-${second}`,
    CreatedAt: at(second),
    ServiceID: "s",
    Slot: slot,
    NodeID: on && `${on}-1`,
    DesiredState: desired,
    Status: { State: state, Err: error },
});

const manager = (nodes: object[], tasks: object[] = []): Engine => ({
    "/nodes": nodes,
    "/tasks": tasks,
    "/services": [{ ID: "s", Spec: { Name: "web" } }],
});

const healthy = [node("node1", "leader"), node("node2", "manager"), node("node3", "worker")];

function watching(engines: Partial<Record<Host, Engine>>) {
    const asked: string[] = [];
    const watch = new SwarmWatch(host => onHost(agentOf(engines, asked), host));
    const read = async (...off: Host[]) => {
        asked.length = 0;
        watch.follow(hostContainers(...off));
        await Promise.all([watch.ask(new AbortController().signal), vi.advanceTimersByTimeAsync(20_000)]);
        return { ...watch.swarm!, roles: watch.swarm!.hosts.map(({ role }) => role) };
    };
    return { read, asked };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a healthy swarm costs two requests to one manager", async () => {
    const { read, asked } = watching({ node1: manager(healthy, [task(1, 1, "node3", "running", "running")]) });
    await read();
    const { roles, hosts, problem } = await read();
    expect(asked).toEqual(["node1 /nodes", "node1 /tasks"]);
    expect([roles, problem]).toEqual([["leader", "manager", "worker"], undefined]);
    expect(hosts[2]).toMatchObject({
        node: { state: "ready", availability: "active" },
        tasks: [{ name: "web.1", state: "running", unwanted: false }],
    });
});

test("hosts in no swarm are no problem", async () => {
    const alone = { "/nodes": NO_SWARM };
    const { roles, problem } = await watching({ node1: alone, node2: alone, node3: alone }).read();
    expect([roles, problem]).toEqual([["none", "none", "none"], undefined]);
});

test("shows the last failure of a slot that does not run, tasks left on a lost node, and those without one", async () => {
    const tasks = [
        task(1, 1, "node1", "shutdown", "failed", "healed since"),
        task(2, 1, "node1", "running", "running"),
        task(3, 2, "node2", "shutdown", "failed", "older"),
        task(4, 2, "node2", "shutdown", "failed", "exit 1"),
        task(5, 2, "node2", "ready", "ready"),
        task(6, 3, "node3", "shutdown", "running"),
        task(7, 3, undefined, "running", "pending", "no suitable node"),
        task(8, 4, undefined, "remove", "pending"),
    ];
    const { hosts, unplaced } = await watching({ node1: manager(healthy, tasks) }).read();
    expect(hosts.map(host => host.tasks.map(({ id }) => id))).toEqual([["task-2"], ["task-4", "task-5"], ["task-6"]]);
    expect(hosts[2]!.tasks[0]!.unwanted).toBe(true);
    expect(unplaced).toMatchObject([{ name: "web.3", error: "no suitable node" }]);
});

test("tells a worker that has left from one that has joined again", async () => {
    const nodes = [
        node("node1", "leader"),
        node("node2", "worker", "down"),
        node("node3", "worker", "down"),
        node("node3", "worker", "ready", 2),
    ];
    const { roles, hosts } = await watching({ node1: manager(nodes), node2: { "/nodes": NO_SWARM } }).read();
    expect(roles).toEqual(["leader", "none", "worker"]);
    expect(hosts.map(host => host.node?.state)).toEqual(["ready", "down", "ready"]);
});

test("passes over a manager that does not respond, and does not wait for it again", async () => {
    const { read, asked } = watching({ node1: {}, node2: manager(healthy) });
    expect((await read()).problem).toBeUndefined();
    await read();
    expect(asked).toEqual(["node2 /nodes", "node2 /tasks"]);
});

test.each<[Engine, Host[], object]>([
    [{ "/nodes": NO_LEADER }, ["node2"], { kind: "no-leader", host: "node1" }],
    [{}, ["node2"], { kind: "timeout", host: "node1" }],
    [{ "/nodes": "Swarm is locked" }, ["node2"], { kind: "error", host: "node1" }],
    [{}, ["node1", "node2"], { kind: "no-manager" }],
])("without a listing it says why, keeps the last one and names no leader (%#)", async (engine, off, problem) => {
    const engines = {
        node1: manager(healthy, [task(1, 1, "node3", "running", "running")]),
        node3: { "/nodes": WORKER },
    };
    const { read } = watching(engines);
    await read();
    engines.node1 = engine;
    const swarm = await read(...off);
    expect(swarm).toMatchObject({ problem, roles: ["manager", "manager", "worker"] });
    expect(swarm.hosts[2]!.tasks).toHaveLength(1);
});
