import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { check, type World } from "./fakes";
import {
    cluster,
    crashing,
    deployment,
    pod,
    pods,
    probeFails,
    runningSince,
    terminating,
    waiting,
    web,
} from "./cases/kubernetes-cases";
import { both, leaderless, swarm, task } from "./cases/service-cases";
import { shop, withThird } from "./cases/swarm-cases";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The world changes after 5 s. */
async function changing(kind: string, fields: object, before: World, after: World) {
    const world = { ...before };
    const result = check(kind, { ...fields, within: 120 }, world);
    await vi.advanceTimersByTimeAsync(5_000);
    Object.assign(world, after);
    await vi.advanceTimersByTimeAsync(120_000);
    return result;
}

type Case = [what: string, kind: string, fields: object, before: World, after: World];

const preparing = [task({ state: "preparing" })];
const named = { name: "web" };

test.each<Case>([
    ["a node to go down", "node", { name: "node3", state: "down" }, withThird(), withThird({ state: "down" })],
    ["the leader to be lost", "node", { quorum: false }, withThird(), leaderless],
    ["an election", "service", named, leaderless, swarm(both)],
    ["tasks to start", "service", named, swarm(preparing), swarm(both)],
    [
        "a rollback",
        "service",
        { ...named, image: "nginx:1.29", update: "rolled-back" },
        swarm(both, { image: "bad", update: "updating" }),
        swarm(both, { update: "rollback_completed" }),
    ],
    ["a stack to start", "stack", { name: "shop" }, shop(preparing), shop()],
    ["a rollout", "kubernetes", web, cluster(deployment({ replicas: 2 })), cluster(deployment())],
    ["a controller to make a Pod", "kubernetes", pods, cluster(deployment({ availableReplicas: 0 })), cluster([pod()])],
    [
        "a young Pod's probe",
        "kubernetes",
        pods,
        cluster([pod(runningSince("10:09:50"))], [probeFails]),
        cluster([pod()]),
    ],
    [
        "a Pod to terminate",
        "kubernetes",
        { ...pods, exists: false },
        cluster([pod(undefined, terminating)]),
        cluster([]),
    ],
])("waits for %s", async (_, kind, fields, before, after) => {
    expect(await changing(kind, fields, before, after)).toMatchObject({ status: "pass" });
});

test.each<Case>([
    ["a wrong role", "node", { name: "node3", role: "manager" }, withThird(), withThird({ role: "manager" })],
    [
        "a wrong port while tasks start",
        "service",
        { ...named, publishes: { 8000: 80 } },
        swarm(preparing, { ports: [] }),
        swarm(both),
    ],
    ["a missing Deployment", "kubernetes", web, cluster([]), cluster(deployment())],
    ["a wrong image", "kubernetes", pods, cluster([pod(waiting("ErrImagePull"))]), cluster([pod()])],
    ["a crash loop", "kubernetes", pods, cluster([pod(crashing)]), cluster([pod()])],
    [
        "an old Pod's probe",
        "kubernetes",
        pods,
        cluster([pod(runningSince("10:00:00"))], [probeFails]),
        cluster([pod()]),
    ],
])("does not wait for %s", async (_, kind, fields, before, after) => {
    expect(await changing(kind, fields, before, after)).toMatchObject({ status: "fail" });
});

test("after the longest wait the check gives its own reason, not a timeout", async () => {
    const result = await changing("service", named, swarm(preparing), {});
    expect(result).toMatchObject({ code: "service.starting" });
    expect(result).not.toHaveProperty("transient");
});
