// @module-tag slow
import { parseArgs } from "node:util";
import { expect, test } from "vitest";
import { inEnglish } from "../../../../src/shared/i18n/translate";
import { sandboxFlags, sandboxSettings, withSandboxMachines } from "../../../../src/cli/sandboxes";
import { playgroundOf } from "../../../../src/course/format/playground/playground";
import { whyNotOnSandbox } from "../../../../src/course/format/requirements/sandbox-needs";
import { openTarget } from "../../../../src/authoring/solve/solve-target";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();
const settings = () => sandboxSettings("solve", parseArgs({ args: flags, options: sandboxFlags }).values);

test("the lessons on Swarm pass on sandboxes, or are routed because the kernel lacks IPVS", async () => {
    const lessons = await lessonsIn("lessons/05-orchestration", /\/swarm/);
    const offer = await withSandboxMachines(settings(), async machines => machines!.offer);
    if (offer.features.includes("ipvs")) return expectPasses(lessons, flags);
    expect(lessons.map(lesson => inEnglish(whyNotOnSandbox(lesson, offer)!))).toEqual(Array(3).fill(expect.stringContaining("IPVS")));
});

test("three hosts form a swarm on a sandbox and run a service, which needs no IPVS without a published port", async () => {
    const lesson = playgroundOf("playground/swarm")!;
    await withSandboxMachines(settings(), async machines => {
        const target = await openTarget(lesson, { startSandbox: async () => machines!.create() });
        try {
            expect(await target.prepare(lesson.prepare!)).toBeUndefined();
            const created = await target.type("docker service create -d --name idle --mode global busybox sleep 1000");
            expect(created).toMatchObject({ code: 0 });
            await expect.poll(async () => (await target.type("docker service ls")).output, { interval: 1_000 }).toContain("3/3");
        } finally {
            await target.close();
        }
    });
});
