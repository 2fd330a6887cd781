import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { ContainerDetails, ContainerState, ContainerSummary } from "../../../../src/machine/docker/docker";
import type { FaultChange } from "../../../../src/sandbox/network-faults/faults";
import { createFaults } from "../../../../src/sandbox/network-faults/guest-faults";

/**
 * What the tools of the guest really printed for three containers: b and c are cut off from each other in DOCKER-USER,
 * and somebody had typed `iptables -I FORWARD -s 172.18.0.4 -j REJECT`, which silences a.
 */
const recorded = readFileSync(new URL("./recorded.txt", import.meta.url), "utf8");
/** The same without these rules. */
const calm = recorded.replace(/^-A (?:FORWARD|DOCKER-USER) -s .*\n/gm, "");

interface Told {
    state?: ContainerState;
    networks?: ContainerDetails["networks"];
    labels?: Record<string, string>;
}

const addresses = { a: "172.18.0.4", b: "172.18.0.3", c: "172.18.0.2" };
const pids = { a: 446, b: 410, c: 373 };

/** A guest with the containers a, b and c, whose tools print `output`. */
function guest(output: string, told: Partial<Record<keyof typeof pids, Told>> = {}) {
    const ran: string[] = [];
    const containers = (["a", "b", "c"] as const).map(service => {
        const { state = "running", networks, labels } = told[service] ?? {};
        return {
            id: service,
            name: `lab-${service}-1`,
            entrypoint: [],
            command: ["sleep", "1000"],
            state,
            pid: state === "exited" ? 0 : pids[service],
            networks: networks ?? { lab_default: { address: addresses[service], aliases: [] } },
            labels: labels ?? {
                "com.docker.compose.project": "lab",
                "com.docker.compose.service": service,
            },
        } as unknown as ContainerDetails;
    });
    const faults = createFaults({
        agent: {
            exec: async ([, , script = ""]) => {
                if (script.startsWith("echo '==> rules")) return { stdout: output, stderr: "", code: 0 };
                ran.push(...script.split("\n").slice(1));
                return script.includes("10.0.0.9")
                    ? { stdout: "", stderr: "iptables: Bad rule\n", code: 1 }
                    : { stdout: "", stderr: "", code: 0 };
            },
        },
        docker: {
            containers: {
                list: async () => containers as unknown as ContainerSummary[],
                inspect: async id => containers.find(container => container.id === id),
            },
        },
    });
    return { faults, ran };
}

const names = { a: "lab-a-1", b: "lab-b-1", c: "lab-c-1" };

async function commands(output: string, change: FaultChange, told?: Parameters<typeof guest>[1]): Promise<string[]> {
    const { faults } = guest(output, told);
    await faults.read();
    return faults.commands(change);
}

describe("faults", () => {
    test("reads cut links, whoever has cut them", async () => {
        const { links, apart } = await guest(recorded).faults.read();
        expect(links.map(({ from, to, cut }) => [from, to, cut])).toEqual([
            [names.a, names.b, true],
            [names.a, names.c, true],
            [names.b, names.c, true],
            [names.c, names.b, true],
        ]);
        expect(apart).toEqual([]);
    });

    test("a rule for one port cuts no link, nor does one behind the engine's own rules", async () => {
        const output = calm
            .replace(
                "-A DOCKER-USER",
                "-A DOCKER-USER -s 172.18.0.2/32 -p tcp -m tcp --dport 80 -j DROP\n-A DOCKER-USER",
            )
            .replace("==> queues", "-A FORWARD -s 172.18.0.2/32 -j DROP\n==> queues");
        expect((await guest(output).faults.read()).links).toEqual([]);
    });

    test("two commands cut two groups apart", async () => {
        expect(await commands(calm, { kind: "cut", one: [names.a, names.b], other: [names.c] })).toEqual([
            "iptables -I DOCKER-USER -s 172.18.0.4,172.18.0.3 -d 172.18.0.2 -j DROP",
            "iptables -I DOCKER-USER -s 172.18.0.2 -d 172.18.0.3,172.18.0.4 -j DROP",
        ]);
    });

    test("what is cut already is not cut again", async () => {
        expect(await commands(recorded, { kind: "cut", one: [names.b], other: [names.c] })).toEqual([]);
    });

    test("healing removes every rule that cuts the link, as it was written", async () => {
        expect(await commands(recorded, { kind: "heal", one: [names.a], other: [names.b] })).toEqual([
            "iptables -D FORWARD -s 172.18.0.4/32 -j REJECT --reject-with icmp-port-unreachable",
        ]);
        expect(await commands(recorded, { kind: "heal", one: [names.c], other: [names.b] })).toEqual([
            "iptables -D DOCKER-USER -s 172.18.0.2 -d 172.18.0.3 -j DROP",
            "iptables -D DOCKER-USER -s 172.18.0.3 -d 172.18.0.2 -j DROP",
        ]);
    });

    test("a delay is a queue on the receiver's cable, for one sender", async () => {
        const change: FaultChange = { kind: "disturb", one: [names.a], other: [names.b], delay: 200, loss: 0.3 };
        expect(await commands(calm, change)).toEqual([
            "tc qdisc add dev vethc65a4c6 root handle 1: prio bands 2 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0",
            "tc qdisc add dev vethc65a4c6 parent 1:2 netem delay 200ms loss 30%",
            "tc filter add dev vethc65a4c6 parent 1: protocol ip u32 match ip src 172.18.0.4 flowid 1:2",
            "tc qdisc add dev veth80e8378 root handle 1: prio bands 2 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0",
            "tc qdisc add dev veth80e8378 parent 1:2 netem delay 200ms loss 30%",
            "tc filter add dev veth80e8378 parent 1: protocol ip u32 match ip src 172.18.0.3 flowid 1:2",
        ]);
    });

    test("healing everything also connects and resumes", async () => {
        const told = { b: { state: "paused" }, c: { networks: {} } } as const;
        expect(await commands(recorded, { kind: "heal-all" }, told)).toEqual([
            "iptables -F DOCKER-USER",
            "iptables -D FORWARD -s 172.18.0.4/32 -j REJECT --reject-with icmp-port-unreachable",
            "docker network connect --alias c lab_default lab-c-1",
            "docker unpause lab-b-1",
        ]);
    });

    test("a container that has lost its network is apart from the others", async () => {
        const { apart } = await guest(calm, { c: { networks: {} } }).faults.read();
        expect(apart).toEqual([
            [names.a, names.c],
            [names.b, names.c],
        ]);
    });

    test("runs the commands that it shows", async () => {
        const { faults, ran } = guest(calm);
        await faults.read();
        const change: FaultChange = { kind: "cut", one: [names.a], other: [names.c] };
        await faults.make(change);
        expect(ran).toEqual(faults.commands(change));
    });

    test("a container that is not running cannot be cut off", async () => {
        const { faults } = guest(calm, { a: { state: "exited" } });
        await expect(faults.make({ kind: "cut", one: [names.a], other: [names.b] })).rejects.toMatchObject({
            code: "faults.unknown-container",
            advice: "Start it: docker start lab-a-1",
        });
    });

    test("a refusal is told in the tool's words", async () => {
        const { faults } = guest(calm, { a: { networks: { lab_default: { address: "10.0.0.9", aliases: [] } } } });
        await expect(faults.make({ kind: "cut", one: [names.a], other: [names.b] })).rejects.toMatchObject({
            code: "faults.refused",
            message: "The machine could not do that: iptables: Bad rule",
        });
    });
});
