import * as v from "valibot";
import { expect, test } from "vitest";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { check, type World } from "../fakes";
import { leaderless } from "../cases/service-cases";
import { shop, swarmFailing, withThird } from "../cases/swarm-cases";

test.each<[kind: string, fields: object, world: World]>([
    ["node", { ready: 2, managers: 1, quorum: true }, withThird({ state: "down" })],
    [
        "node",
        { name: "node3", role: "worker", state: "ready", availability: "drain", labels: { rack: 1 } },
        withThird({ availability: "drain", labels: { rack: "1" } }),
    ],
    ["node", { name: "node2", state: "ready" }, withThird({ name: "node2", state: "down" })],
    ["node", { name: "node4", exists: false }, withThird()],
    ["node", { quorum: false }, leaderless],
    ["stack", { name: "shop", services: ["web"] }, shop()],
    ["stack", { name: "blog", exists: false }, shop()],
    ["stack", { name: "shop", exists: false }, {}],
])("passes: %s %j", async (kind, fields, world) => {
    expect(await check(kind, fields, world)).toMatchObject({ status: "pass" });
});

test.each(swarmFailing)("%s %s %j", async (code, kind, fields, world, said) => {
    const result = await check(kind, fields, world);
    expect(result).toMatchObject({ status: "fail", code });
    if (result.status === "fail") expect(result.message).toContain(said);
});

test("another refusal is not taken for a lost quorum", async () => {
    const world: World = { swarm: { role: "manager", refusal: "Swarm is encrypted and needs to be unlocked" } };
    expect(await check("node", { quorum: false }, world)).toMatchObject({ status: "error", code: "docker.refused" });
});

test.each([{ role: "worker" }, { quorum: false, ready: 1 }, { within: 121 }])("a node check refuses %j", fields => {
    expect(v.is(checkKinds.get("node")!.schema, fields)).toBe(false);
});
