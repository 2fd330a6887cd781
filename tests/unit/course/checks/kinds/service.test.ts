import { expect, test } from "vitest";
import type { SwarmTask } from "../../../../../src/machine/docker/docker";
import { check, type World } from "../fakes";
import { both, serviceFailing, swarm, task } from "../cases/service-cases";

test.each<[fields: object, world: World]>([
    [{ name: "web" }, swarm(both)],
    [{ name: "web", replicas: 2, image: "docker.io/library/nginx:1.29", publishes: { 8000: 80 } }, swarm(both)],
    [{ name: "web" }, swarm([...both, task({ state: "failed", desired: "shutdown", error: "old" })])],
    [{ name: "web", replicas: 0 }, swarm([task({ state: "shutdown", desired: "shutdown" })], { replicas: 0 })],
    [{ name: "db", exists: false }, swarm(both)],
    [{ name: "db", exists: false }, {}],
    [{ name: "web", "only-on": ["node1", "node3"], "not-on": ["node2"] }, swarm(both)],
    [{ name: "web", "not-on": ["node3"] }, swarm([...both, task({ slot: 2 })], {}, { state: "down" })],
    [
        { name: "web", env: { A: 1 }, constraint: true },
        swarm(both, { env: { A: "1" }, constraints: ["node.role==worker"] }),
    ],
    [{ name: "web", secrets: ["key"] }, swarm(both, { stack: "shop", secrets: ["shop_key"] })],
    [{ name: "web", update: "completed" }, swarm(both, { update: "completed" })],
    [{ name: "web", update: "rolled-back" }, swarm(both, { update: "rollback_completed" })],
])("passes: %j", async (fields, world) => {
    expect(await check("service", fields, world)).toMatchObject({ status: "pass" });
});

test.each(serviceFailing)("%s %j", async (code, fields, world, said) => {
    const result = await check("service", fields, world);
    expect(result).toMatchObject({ status: "fail", code });
    if (result.status === "fail") expect(result.message).toContain(said);
});

test("the task's own words are shown", async () => {
    const failed = task({ state: "failed", desired: "shutdown", error: "task: non-zero exit (1)", exitCode: 1 });
    expect(await check("service", { name: "web" }, swarm([failed]))).toMatchObject({
        excerpt: "task: non-zero exit (1)",
    });
});

const failed = { state: "failed", desired: "shutdown", exitCode: 1 };
const starting = { state: "preparing" };

test.each<[what: string, code: string, oldestFirst: Partial<SwarmTask>[]]>([
    ["one failure", "service.starting", [failed, starting]],
    [
        "a killed container",
        "service.starting",
        [
            { ...failed, exitCode: 137 },
            { state: "ready", desired: "ready" },
        ],
    ],
    ["failures of older settings", "service.starting", [failed, failed, { ...starting, template: "second" }]],
    [
        "failures before a task that ran",
        "service.starting",
        [failed, failed, { state: "shutdown", desired: "shutdown" }, starting],
    ],
    ["failures in a row", "service.failing", [failed, failed, starting]],
])("a task that is on its way after %s: %s", async (_, code, history) => {
    const tasks = history.map((change, minute) => task({ ...change, created: `2026-12-01T10:0${minute}:00Z` }));
    expect(await check("service", { name: "web" }, swarm(tasks, { replicas: 1 }))).toMatchObject({ code });
});
