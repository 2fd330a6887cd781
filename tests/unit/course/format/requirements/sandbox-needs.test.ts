import { expect, test } from "vitest";
import { inEnglish } from "../../../../../src/shared/i18n/translate";
import { onCluster } from "../../../../../src/course/format/cluster-setup/on-cluster";
import type { Lesson, Step } from "../../../../../src/course/format/lesson";
import { playground, playgroundOf } from "../../../../../src/course/format/playground/playground";
import { kernelNeedsOf, whyNotOnSandbox } from "../../../../../src/course/format/requirements/sandbox-needs";

const withStep = (step: Partial<Step>): Lesson => ({ ...playground, steps: [step as Step] });

test.each([
    ["docker run -d -p 80:80 nginx; curl -m 10 localhost; python -m venv .", []],
    ["docker compose pause db", ["cgroups"]],
    ["docker run -m 32m busybox", ["cgroups"]],
    ["docker run --cpus=0.5 busybox", ["cgroups"]],
    ["  mem_limit: 64m", ["cgroups"]],
    ["cat /sys/fs/cgroup/memory.max", ["cgroup2"]],
    ["tc qdisc add dev eth0 root netem loss 10%", ["netem"]],
    ["docker swarm init", ["ipvs", "vxlan"]],
    ["iptables -I DOCKER-USER -j DROP", ["bridge-netfilter"]],
])("a lesson with `%s` needs %j", (line, needs) => {
    expect(kernelNeedsOf(withStep({ prose: `Try it:\n${line}` }))).toEqual(needs);
    const prepare = { files: [{ path: "/setup", content: line }], run: [], hidden: false };
    expect(kernelNeedsOf({ ...playground, prepare })).toEqual(needs);
});

test("checks show what a lesson without commands needs", () => {
    const needs = (kind: string, spec: unknown) => kernelNeedsOf(withStep({ expect: [{ kind, spec }] }));
    expect(needs("link", { between: ["a", "b"], state: "slow" })).toEqual(["netem", "bridge-netfilter"]);
    expect(needs("link", { between: ["a", "b"], state: "cut" })).toEqual(["bridge-netfilter"]);
    expect(needs("container", { name: "a", memory: 32 })).toEqual(["cgroups"]);
    expect(needs("container", { name: "a", memory: 0 })).toEqual([]);
});

test("a cluster needs what its kind declares, whatever its scripts mention", () => {
    expect(kernelNeedsOf(onCluster({ ...playground, cluster: { hosts: 2 } }))).toEqual(["cgroups"]);
    expect(kernelNeedsOf(playgroundOf("playground/kafka")!)).toEqual(["cgroups"]);
    expect(kernelNeedsOf(playgroundOf("playground/swarm")!)).toEqual(["cgroups", "ipvs", "vxlan"]);
});

test("the reason names only what the sandbox lacks", () => {
    const lesson: Lesson = {
        ...playground,
        requires: { ...playground.requires, memory: 1024, kernel: ["netem", "vxlan"] },
    };
    expect(inEnglish(whyNotOnSandbox(lesson, { features: ["vxlan"], memory: 1024 })!)).toBe(
        "The server's kernel lacks what this lesson needs: netem, for delay and packet loss.",
    );
    expect(inEnglish(whyNotOnSandbox(lesson, { features: ["netem", "vxlan"], memory: 512 })!)).toBe(
        "This lesson needs 1024 MB of memory, and a sandbox on the server has 512 MB.",
    );
    expect(whyNotOnSandbox(lesson, { features: ["netem", "vxlan"], memory: 1024 })).toBeUndefined();
});
