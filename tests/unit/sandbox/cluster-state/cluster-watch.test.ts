import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { Feed, Signal } from "../../../../src/shared/state/store";
import { answersTo } from "../../../../src/sandbox/cluster-state/cluster";
import { ClusterWatch } from "../../../../src/sandbox/cluster-state/cluster-watch";
import type { ContainerDetails, ContainerSummary, DockerEvent } from "../../../../src/machine/docker/docker";
import { onHost } from "../../../../src/machine/guest/cluster-access/on-host";
import { addressOf, agentWith, names } from "./nodes";

/** A guest with three nodes of labstore. `did` gets "read" for each look at the links, "ask" for each request. */
function guest() {
    const did: string[] = [];
    const lists = { count: 0 };
    const asked: string[] = [];
    const { http, dial } = agentWith(new Set(), asked);
    const events = new Feed<DockerEvent>(10);
    const engineLost = new Signal<void>();
    const containers = names.map(
        name =>
            ({
                id: name,
                name: `lab-${name}-1`,
                entrypoint: ["labstore"],
                command: [],
                state: "running",
                pid: 1,
                labels: {},
                networks: { lab: { address: addressOf(name), aliases: [] } },
            }) as unknown as ContainerDetails,
    );
    return {
        did,
        containers,
        lists,
        tell: (type: string, action: string) => events.emit({ type, action, id: "", attributes: {}, time: 0 }),
        parts: {
            events,
            engineLost,
            agent: {
                exec: async ([, , script = ""]: string[]) => {
                    did.push(script.startsWith("echo '==> rules") ? "read" : script.replace("set -e\n", ""));
                    return { stdout: "", stderr: "", code: 0 };
                },
                dial,
                http: async (...request: Parameters<typeof http>) => {
                    did.push("ask");
                    return http(...request);
                },
            },
            docker: {
                containers: {
                    list: async () => {
                        lists.count++;
                        return containers as unknown as ContainerSummary[];
                    },
                    inspect: async (id: string) => containers.find(container => container.id === id),
                },
            },
        },
    };
}

describe("cluster watch", () => {
    beforeEach(() => void vi.useFakeTimers());
    afterEach(() => void vi.useRealTimers());

    test("asks nothing while nobody looks", async () => {
        const { parts, did, tell } = guest();
        const watch = new ClusterWatch(() => true, onHost);
        const stop = watch.start(parts);
        tell("container", "start");
        watch.commandEnded();
        await vi.advanceTimersByTimeAsync(10_000);
        expect(did).toEqual([]);

        const leave = watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(1_000);
        expect(watch.state.stores.map(({ answer }) => answer.status.node)).toEqual([...names]);
        leave();
        did.length = 0;
        tell("container", "start");
        await vi.advanceTimersByTimeAsync(10_000);
        expect(did).toEqual([]);
        stop();
        expect(watch.state.faults).toBeUndefined();
    });

    test("asks with the probes that it is given, and keeps their answers apart", async () => {
        const present = { port: 1, isStartedBy: () => true, ask: async () => "leader" };
        const absent = { ...present, isStartedBy: () => false };
        const watch = new ClusterWatch(() => true, onHost, [present, absent]);
        watch.start(guest().parts);
        const leave = watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(1_000);
        expect(answersTo(present, watch.state).map(({ answer }) => answer)).toEqual(names.map(() => "leader"));
        expect(answersTo(absent, watch.state)).toEqual([]);
        leave();
    });

    test("asks hosts about their swarm only while somebody looks, and about nothing else", async () => {
        const { parts, containers } = guest();
        Object.assign(containers[0]!, { name: "node1", labels: { "drydock.host": "" } });
        containers.length = 1;
        const asked: string[] = [];
        parts.agent.http = async (_address, request) => {
            asked.push(new URL(request.url).pathname);
            return Response.json([]);
        };
        const watch = new ClusterWatch(() => true, onHost);
        watch.start(parts);
        const leave = watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(4_000);
        expect(watch.state.swarm?.hosts.map(({ name }) => name)).toEqual(["node1"]);
        leave();
        await vi.advanceTimersByTimeAsync(10_000);
        expect(asked).toEqual(["/v1.45/nodes", "/v1.45/tasks", "/v1.45/nodes", "/v1.45/tasks"]);
    });

    test("a hidden page asks no container", async () => {
        const { parts, did } = guest();
        const watch = new ClusterWatch(() => false, onHost);
        watch.start(parts);
        watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(10_000);
        expect(did).toEqual(["read"]);
    });

    test("reads the links again after events and commands, once for a burst of them", async () => {
        const { parts, did, tell } = guest();
        const watch = new ClusterWatch(() => true, onHost);
        watch.start(parts);
        watch.subscribe(() => undefined);
        const reads = () => did.filter(what => what === "read").length;
        await vi.advanceTimersByTimeAsync(1_000);
        expect(reads()).toBe(1);
        tell("network", "disconnect");
        tell("container", "pause");
        watch.commandEnded();
        await vi.advanceTimersByTimeAsync(1_000);
        expect(reads()).toBe(2);
        tell("container", "exec_create: true");
        await vi.advanceTimersByTimeAsync(1_000);
        expect(reads()).toBe(2);
    });

    test("asks the engine only when something may have happened there", async () => {
        const { parts, did, lists, tell } = guest();
        const watch = new ClusterWatch(() => false, onHost);
        watch.start(parts);
        watch.subscribe(() => undefined);
        const after = async (happens: () => unknown) => {
            did.length = lists.count = 0;
            await happens();
            await vi.advanceTimersByTimeAsync(5_000);
            return [did.filter(what => what === "read").length, lists.count];
        };
        expect(await after(() => undefined)).toEqual([1, 1]);
        expect(await after(() => watch.commandEnded())).toEqual([1, 0]);
        const [one, other] = [["lab-a-1"], ["lab-b-1"]];
        expect(await after(() => watch.make({ kind: "cut", one, other }))).toEqual([1, 0]);
        expect(await after(() => watch.make({ kind: "pause", container: "lab-a-1" }))).toEqual([1, 1]);
        expect(await after(() => tell("container", "start"))).toEqual([1, 1]);
        parts.engineLost.emit();
        expect(await after(() => watch.commandEnded())).toEqual([1, 1]);
    });

    test("a change resolves when its effect has been read", async () => {
        const { parts, did } = guest();
        const watch = new ClusterWatch(() => false, onHost);
        watch.start(parts);
        watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(100);
        await watch.make({ kind: "pause", container: "lab-a-1" });
        expect(did).toEqual(["read", "docker pause lab-a-1", "read"]);
    });
});
