/**
 * Three nodes of labstore as they really answered: `colour` was written, c was cut off, and `colour` was written again
 * on a. Then c was asked, and after it b.
 */
import type { Agent } from "../../../../src/machine/agent/agent";
import type { Get } from "../../../../src/shared/domain/program-probe";
import type { StoreNode } from "../../../../src/sandbox/cluster-state/cluster";
import { askStore } from "../../../../src/sandbox/cluster-state/labstore";
import type { FaultNode } from "../../../../src/sandbox/network-faults/faults";
import recorded from "./recorded";

export type Name = keyof typeof recorded;
export const names: readonly Name[] = ["a", "b", "c"];
export const addressOf = (name: Name): string => `172.18.0.${names.indexOf(name) + 2}`;
const pidOf = (name: Name): number => names.indexOf(name) + 100;

export const containers: FaultNode[] = names.map(name => ({
    name: `lab-${name}-1`,
    command: "labstore",
    service: name,
    project: "lab",
    state: "running",
    pid: pidOf(name),
    addresses: { lab_default: addressOf(name) },
}));

/** What the node answers to a path. */
export function answerOf(name: Name, path: string): unknown {
    const { pathname, searchParams } = new URL(path, "http://node");
    const answer = recorded[name][pathname.slice(1) as "history"];
    const since = Number(searchParams.get("since") ?? 0);
    return pathname === "/history"
        ? { ...answer, events: answer.events.filter(({ number }) => number > since) }
        : answer;
}

export const getter =
    (name: Name): Get =>
    async path =>
        answerOf(name, path);

export const stores = (): Promise<StoreNode[]> =>
    Promise.all(
        names.map(async name => ({
            container: `lab-${name}-1`,
            silent: undefined,
            current: true,
            answer: await askStore(getter(name), undefined, true),
        })),
    );

/** An agent in whose guest these nodes run; those in `dead` refuse. `asked` gets "a /status" for each request. */
export function agentWith(dead: Set<Name>, asked: string[]): Pick<Agent, "exec" | "http" | "dial"> {
    return {
        dial: () => Promise.reject(new Error("labstore speaks only HTTP")),
        exec: async argv => {
            const name = names.find(one =>
                argv.join(" ").startsWith(`nsenter --target ${pidOf(one)} --net busybox wget `),
            );
            const { host, pathname, search } = new URL(argv.at(-1)!);
            if (!name || dead.has(name) || host !== "127.0.0.1:7000") return { stdout: "", stderr: "", code: 7 };
            return { stdout: JSON.stringify(answerOf(name, pathname + search)), stderr: "", code: 0 };
        },
        http: async (address, request) => {
            const name = names.find(one => address.network === "tcp" && address.host === addressOf(one));
            const { pathname, search } = new URL(request.url);
            asked.push(`${name} ${pathname}`);
            if (!name || dead.has(name)) throw new Error("connection refused");
            return Response.json(answerOf(name, pathname + search));
        },
    };
}
