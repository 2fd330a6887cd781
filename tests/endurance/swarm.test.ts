// @prebuilt playground/swarm
/** A swarm of three hosts stays healthy through long use, jumps of the clock and the Cluster panel's faults. */
import { expect, test } from "vitest";
import type { FaultChange } from "../../src/sandbox/network-faults/faults";
import { playgroundId } from "../../src/course/format/lesson-address";
import { testFrozenTab } from "./frozen-tab";
import { press } from "./host-buttons";
import { testLongUse } from "./long-use";
import { answers, stillWorks, WEB } from "./orchestrator";
import { PATIENCE, playgroundMachine } from "./playground-machine";
import { nodeStates, swarmOf } from "./swarm";

const machine = playgroundMachine(playgroundId("swarm"));
const swarm = swarmOf(machine);

const container = "node3";
const ends = { one: [container], other: ["node1", "node2"] };

async function restartHost(): Promise<void> {
    const started = () => machine.vm(`docker inspect -f '{{.State.StartedAt}}' ${container}`);
    const before = await started();
    await press(machine, { kind: "restart", container });
    expect(await started()).not.toBe(before);
}

machine.afterEachTest(
    "on node1 sh -c 'docker node ls; docker service ls -q | xargs -r docker service ps --no-trunc'; " +
        "for host in node1 node2 node3; do echo $host; on $host tail -n 40 /var/log/dockerd.log; done",
    () => swarm.clear(),
);

test("restore: every node's certificate lasts ten years", async () => {
    const lasts = `openssl x509 -noout -checkend ${10 * 365 * 86_400} -in $file`;
    const said = await machine.vm(
        `for file in /var/lib/hosts/*/docker/swarm/certificates/swarm-node.crt; do ${lasts}; done`,
    );
    expect(said.split("\n")).toEqual(Array(3).fill("Certificate will not expire"));
});

testFrozenTab(machine, swarm);

test.each([
    ["a day behind", "-1 day"],
    ["two years ahead", "+2 years"],
])("restore: it works with the clock %s", async (name, shift) => {
    machine.discardAfterTest();
    await swarm.create(WEB, 3);
    await machine.target.reload!(name);
    await machine.vm(`date -s '${shift}'`);
    // certificates are checked only when a node connects, and a restore keeps the connections
    await restartHost();
    await stillWorks(machine, swarm);
});

// A host can be back before the manager misses its heartbeats, so it need not be listed as Down.
test("buttons: a host takes tasks again after Restart", async () => {
    await swarm.create(WEB, 3);
    await restartHost();
    await stillWorks(machine, swarm);
});

test.each<[string, string, FaultChange, FaultChange]>([
    ["Partition", "Reconnect", { kind: "cut", ...ends }, { kind: "heal", ...ends }],
    ["Unplug", "Plug in", { kind: "kill", container }, { kind: "start", container }],
])("buttons: a node is Down after %s, and Ready after %s", async (_fault, _repair, fault, repair) => {
    await swarm.create(WEB, 3);
    await press(machine, fault);
    await expect.poll(() => nodeStates(machine), PATIENCE).toEqual(["node1 Ready", "node2 Ready", "node3 Down"]);
    await answers(machine, WEB);
    await press(machine, repair);
    await stillWorks(machine, swarm);
});

testLongUse(machine, swarm);
