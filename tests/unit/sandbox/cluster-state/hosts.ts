/** Three hosts whose engines answer what a test says. */
import type { Agent } from "../../../../src/machine/agent/agent";
import { addressOfHost, HOSTS, type Host } from "../../../../src/shared/domain/hosts";
import type { FaultNode } from "../../../../src/sandbox/network-faults/faults";

export const NO_SWARM = 'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join".';
export const WORKER = "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.";
export const NO_LEADER = "rpc error: code = Unknown desc = The swarm does not have a leader.";

export const hostContainers = (...off: Host[]): FaultNode[] =>
    HOSTS.map(host => ({
        name: host,
        host,
        command: "sh init",
        service: undefined,
        project: undefined,
        state: off.includes(host) ? "exited" : "running",
        pid: off.includes(host) ? 0 : 100,
        addresses: { rack: addressOfHost(host) },
    }));

/** Replies by path. A string is the message of a refusal, and a path that is left out never gets a response. */
export type Engine = Record<string, object | string>;

export function agentOf(engines: Partial<Record<Host, Engine>>, asked: string[] = []): Pick<Agent, "exec" | "http"> {
    return {
        exec: () => Promise.reject(new Error("Nothing should be run.")),
        http: async (address, request) => {
            const host = HOSTS.find(
                one => address.network === "unix" && address.path === `/run/hosts/${one}/docker.sock`,
            );
            const path = new URL(request.url).pathname.replace("/v1.45", "");
            asked.push(`${host} ${path}`);
            const engine = host && engines[host];
            if (!engine) throw new Error("connection refused");
            const reply = engine[path];
            if (reply === undefined) return new Promise<Response>(() => undefined);
            return typeof reply === "string"
                ? Response.json({ message: reply }, { status: 503 })
                : Response.json(reply);
        },
    };
}
