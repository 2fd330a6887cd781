/** Links between real containers, cut and disturbed with the machine's own tools. */
// @packs labstore
// @module-tag slow
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { StoreWatch } from "../../src/sandbox/cluster-state/store-watch";
import { createFaults } from "../../src/sandbox/network-faults/guest-faults";
import type { FaultChange, Faults, FaultState } from "../../src/sandbox/network-faults/faults";
import { startMachine, startWithInternet, type StartedMachine } from "./machine";

const [a, b, c] = ["lab-a-1", "lab-b-1", "lab-c-1"] as const;
const compose = `name: lab
services:
  a: &node { image: busybox, command: sleep 100000, init: true }
  b: *node
  c: *node
`;

describe("faults in the machine", () => {
    let machine: StartedMachine;
    let faults: Faults;

    async function run(command: string, { agent } = machine): Promise<string> {
        const { code, stdout, stderr } = await agent.exec(["sh", "-c", command], { cwd: "/tmp" });
        if (code !== 0) throw new Error(`${command}: ${stderr}`);
        return stdout;
    }
    async function make(change: FaultChange): Promise<FaultState> {
        await faults.make(change);
        return faults.read();
    }
    /** Milliseconds that a packet needs there and back; undefined if it got lost. */
    async function ping(from: string, service: string): Promise<number | undefined> {
        const { stdout } = await machine.agent.exec(["docker", "exec", from, "ping", "-c1", "-W3", service]);
        const time = /time=([\d.]+) ms/.exec(stdout)?.[1];
        return time === undefined ? undefined : Number(time);
    }

    beforeAll(async () => {
        machine = await startWithInternet([]);
        faults = createFaults(machine);
        await machine.agent.files.write("/tmp/compose.yaml", compose);
        await run("docker compose up -d");
        await faults.read();
    });
    afterAll(() => machine.stop());

    test("a cut separates two groups, and healing one link leaves the other cut", async () => {
        const split = await make({ kind: "cut", one: [a, b], other: [c] });
        expect(split.links.map(({ from, to }) => `${from} ${to}`).sort()).toEqual(
            [`${a} ${c}`, `${b} ${c}`, `${c} ${a}`, `${c} ${b}`].sort(),
        );
        expect(await ping(a, "c")).toBeUndefined();
        expect(await ping(a, "b")).toBeDefined();
        const healed = await make({ kind: "heal", one: [a], other: [c] });
        expect(healed.links.map(({ from, to }) => `${from} ${to}`).sort()).toEqual([`${b} ${c}`, `${c} ${b}`]);
        expect(await ping(a, "c")).toBeDefined();
        expect((await make({ kind: "heal-all" })).links).toEqual([]);
    });

    test("a delay slows one link only", async () => {
        const { links } = await make({ kind: "disturb", one: [a], other: [b], delay: 300, loss: 0 });
        expect(links).toEqual([
            { from: a, to: b, cut: false, delay: 300, loss: 0 },
            { from: b, to: a, cut: false, delay: 300, loss: 0 },
        ]);
        expect(await ping(a, "b")).toBeGreaterThan(590);
        expect(await ping(c, "b")).toBeDefined();
        const more = await make({ kind: "disturb", one: [c], other: [b], delay: 0, loss: 0.25 });
        expect(more.links.map(({ delay, loss }) => [delay, loss]).sort()).toEqual([
            [0, 0.25],
            [0, 0.25],
            [300, 0],
            [300, 0],
        ]);
        expect((await make({ kind: "heal-all" })).links).toEqual([]);
    });

    test("what is typed in the terminal shows, and heals", async () => {
        await run(`docker network disconnect lab_default ${c}; docker pause ${b}`);
        const seen = await faults.read();
        expect(seen.apart).toEqual([expect.arrayContaining([a, c]), expect.arrayContaining([b, c])]);
        expect(seen.nodes.find(({ name }) => name === b)?.state).toBe("paused");
        const healed = await make({ kind: "heal-all" });
        expect(healed.apart).toEqual([]);
        expect(await ping(a, "c")).toBeDefined();
        expect(await ping(a, "b")).toBeDefined();
    });

    test("a node that lost its network still tells the panel its copies, and its skewed clock", async () => {
        await run("docker run -d --name ben --hostname ben --network lab_default labstore:1 --peers anna,ben");
        await run("docker exec ben labctl set partition=ap || true"); // anna does not exist, which labctl reports
        await faults.make({ kind: "skew", container: "ben", node: "ben", hours: 1 });
        await run("docker network disconnect lab_default ben; docker exec ben labctl append two 'The sea.'");
        const watch = new StoreWatch(machine.agent);
        watch.follow((await faults.read()).nodes);
        const texts = async () => {
            await watch.ask(new AbortController().signal);
            return watch.found.map(({ answer }) => answer.copies[0]?.versions[0]?.value);
        };
        await expect.poll(texts, { timeout: 60_000 }).toEqual(["The sea."]);
        expect(watch.found[0]?.answer.status.settings.skew).toBe("1h0m0s");
        await run("docker rm -f ben");
    });

    test("a fresh machine has no faults", async () => {
        await make({ kind: "cut", one: [a], other: [b] });
        onTestFinished(() => faults.make({ kind: "heal-all" }));
        const fresh = await startMachine();
        onTestFinished(() => fresh.stop());
        await fresh.engineReady();
        expect(await createFaults(fresh).read()).toEqual({ nodes: [], links: [], apart: [] });
        expect(await run("iptables -S DOCKER-USER", fresh)).not.toContain("DROP");
    });
});
