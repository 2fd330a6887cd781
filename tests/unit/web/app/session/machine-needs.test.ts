import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { resumesIn } from "../../../../../src/web/app/checkpoints/last-checkpoint";
import { confirmationOf, planRoute, type Origin } from "../../../../../src/web/app/lesson/route";
import { canTakeOver, freshQuestion, needsOf } from "../../../../../src/web/app/session/machine-needs";
import { CLUSTERS } from "../../../../../src/course/format/cluster-setup/registry";
import { onCluster } from "../../../../../src/course/format/cluster-setup/on-cluster";
import { playground as plain } from "../../../../../src/course/format/playground/playground";

const hosts = onCluster({ ...plain, id: "a/hosts", cluster: { hosts: 3 } });
const kubernetes = onCluster({ ...plain, id: "a/pods", cluster: { kubernetes: true } });

beforeEach(() => void vi.stubGlobal("navigator", {}));
afterEach(() => void vi.unstubAllGlobals());

test("a VM with a cluster is neither taken over nor made from another lesson's", () => {
    expect(canTakeOver({ memory: 1024 }, needsOf(plain))).toBe(true);
    expect(canTakeOver({ memory: 1024 }, needsOf(hosts))).toBe(false);
    expect(canTakeOver(needsOf(hosts), needsOf(hosts))).toBe(false);
    expect(canTakeOver(needsOf(kubernetes), needsOf(plain))).toBe(false);
});

test("a lesson with a cluster resumes only its own checkpoints", () => {
    expect(resumesIn(hosts, { lesson: hosts.id })).toBe(true);
    expect(resumesIn(hosts, { lesson: plain.id })).toBe(false);
    expect(resumesIn(plain, { lesson: "a/earlier" })).toBe(true);
});

test.each(["vm", "sandbox"] as const)("a project shares its %s with no other lesson", machine => {
    const project = { ...plain, id: "a/shop", title: "Shop", project: true as const };
    for (const [left, lesson] of [
        [plain, project],
        [project, plain],
        [{ ...project, id: "a/other", title: "Other" }, project],
    ] as const) {
        const from: Origin = { lesson: left, needs: {}, machine };
        const route = planRoute(from, { lesson, step: undefined }, { checkpoint: "none", move: undefined });
        expect(route.kind).toBe("fresh");
        expect(confirmationOf(route, from)!.text).toContain('The project "Shop" has a machine of its own.');
    }
    expect([project, plain].map(({ id }) => resumesIn(project, { lesson: id }))).toEqual([true, false]);
});

test("the question says why the VM is replaced, and what the new one takes", () => {
    expect(freshQuestion(kubernetes, {}).text).toContain(
        `1024 MB of memory. The first start downloads about ${CLUSTERS.kubernetes.downloadMegabytes} MB.`,
    );
    expect(freshQuestion(plain, needsOf(hosts)).text).toMatch(/^This machine runs a cluster/);
});

test.each([
    [2, true],
    [4, false],
    [undefined, false],
])("a device with %s GB is warned of Kubernetes: %s", (deviceMemory, warned) => {
    vi.stubGlobal("navigator", { deviceMemory });
    expect(freshQuestion(kubernetes, {}).text.includes("too little")).toBe(warned);
});
