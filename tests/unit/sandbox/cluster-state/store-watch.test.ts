import { describe, expect, test, vi } from "vitest";
import { delay } from "../../../../src/shared/async/abort";
import { StoreWatch } from "../../../../src/sandbox/cluster-state/store-watch";
import { agentWith, containers, type Name } from "./nodes";

const { signal } = new AbortController();

describe("store watch", () => {
    test("finds the nodes, and asks one of them for the ring", async () => {
        const watch = new StoreWatch(agentWith(new Set(), []));
        watch.follow(containers);
        await watch.ask(signal);
        expect(watch.found.map(({ answer }) => answer.status.node)).toEqual(["a", "b", "c"]);
        expect(watch.ring?.keys.map(({ key }) => key)).toEqual(["colour", "shape"]);
    });

    test("a node is silent only after several questions, and keeps what it said last", async () => {
        const dead = new Set<Name>();
        const watch = new StoreWatch(agentWith(dead, []));
        watch.follow(containers);
        await watch.ask(signal);
        const said = watch.found[1]!.answer;
        dead.add("b");
        for (const _ of [1, 2]) {
            await watch.ask(signal);
            expect(watch.found[1]).toEqual({ container: "lab-b-1", silent: undefined, current: false, answer: said });
        }
        await watch.ask(signal);
        const { silent } = watch.found[1]!;
        expect(silent).toBeGreaterThan(0);
        await watch.ask(signal);
        expect(watch.found[1]).toEqual({ container: "lab-b-1", silent, current: false, answer: said });
        dead.clear();
        await watch.ask(signal);
        expect(watch.found[1]).toMatchObject({ silent: undefined, current: true });
    });

    test("a node that answers after four seconds answers, and few are asked at once", async () => {
        vi.useFakeTimers();
        try {
            const agent = agentWith(new Set(), []);
            let asked = 0;
            let most = 0;
            const slow: typeof agent.http = async (...request) => {
                most = Math.max(most, ++asked);
                await delay(4_000);
                asked--;
                return agent.http(...request);
            };
            const watch = new StoreWatch({ ...agent, http: slow });
            watch.follow(containers);
            const done = watch.ask(signal);
            await vi.runAllTimersAsync();
            await done;
            expect(watch.found.map(({ current }) => current)).toEqual([true, true, true]);
            expect(most).toBe(2);
        } finally {
            vi.useRealTimers();
        }
    });

    test("a container that was started again is asked for everything", async () => {
        const asked: string[] = [];
        const agent = agentWith(new Set(), []);
        const http: typeof agent.http = (address, request) => {
            asked.push(new URL(request.url).search);
            return agent.http(address, request);
        };
        const watch = new StoreWatch({ ...agent, http });
        const [a] = containers;
        watch.follow([a!]);
        await watch.ask(signal);
        watch.follow([{ ...a!, pid: 900 }]);
        asked.length = 0;
        await watch.ask(signal);
        expect(asked[0]).toBe("?since=0");
    });

    test("a node without a network is asked from inside", async () => {
        const watch = new StoreWatch(agentWith(new Set(), []));
        watch.follow(containers.map(node => (node.name === "lab-b-1" ? { ...node, addresses: {} } : node)));
        await watch.ask(signal);
        expect(watch.found[1]).toMatchObject({ current: true, answer: { status: { node: "b" } } });
    });

    test("a paused container is not asked, and does not answer", async () => {
        const asked: string[] = [];
        const watch = new StoreWatch(agentWith(new Set(), asked));
        watch.follow(containers);
        await watch.ask(signal);
        asked.length = 0;
        watch.follow(containers.map(node => (node.name === "lab-a-1" ? { ...node, state: "paused" } : node)));
        await watch.ask(signal);
        expect(asked.some(request => request.startsWith("a "))).toBe(false);
        expect(watch.found[0]?.silent).toBeGreaterThan(0);
    });

    test("only containers that were started with the program are asked", async () => {
        const asked: string[] = [];
        const watch = new StoreWatch(agentWith(new Set(), asked));
        const commands = ["nginx -g daemon off;", "labstore labmq", "labstore --name c"];
        watch.follow(containers.map((node, index) => ({ ...node, command: commands[index]! })));
        await watch.ask(signal);
        expect([...new Set(asked.map(request => request[0]))]).toEqual(["c"]);
    });
});
