// @module-tag slow
import { rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { openVm } from "../../../../src/classroom/verify/vm";
import { sandboxFlags, sandboxSettings, withSandboxMachines } from "../../../../src/cli/sandboxes";
import { playground } from "../../../../src/course/format/playground/playground";
import { FOLDER, folderWith, tinyCourse } from "../../../unit/classroom/grades/tiny-course";
import { expectVerdicts } from "../../verdicts";
import { useEngine } from "./engine";
import { solved } from "./solve";

const flags = useEngine();

async function saidWhileVerifying(...more: string[]): Promise<string> {
    const error = vi.spyOn(console, "error");
    onTestFinished(() => error.mockRestore());
    await expectVerdicts(...flags, ...more);
    return error.mock.calls.join("\n");
}

test("right and wrong hand-ins get the same verdicts on sandboxes as in the VM", async () => {
    const said = await saidWhileVerifying();
    expect(said).toContain("Replaying 3 challenges on sandboxes");
    expect(said).not.toContain("in the VM");
});

test("a challenge that a sandbox cannot hold is verified in the VM, with the reason", async () => {
    expect(await saidWhileVerifying("--sandbox-memory", "256", "--jobs", "1")).toMatch(
        /Honest, .*: replaying in the VM. This lesson needs 512 MB/,
    );
});

test("a lesson that a sandbox cannot hold is solved in the VM, with the reason", async () => {
    const path = `${FOLDER}/lesson.md`;
    const course = folderWith({ ...tinyCourse, [path]: tinyCourse[path]!.replace("challenge: true", "requires: { kernel: [cgroups] }") });
    onTestFinished(() => rmSync(course, { recursive: true }));
    expect(await solved(["--course", course, ...flags, "--sandbox-memory", "256"])).toMatchObject([
        { passed: true, ranIn: "vm", notOnSandbox: expect.stringContaining("needs 512 MB") as unknown },
    ]);
});

test("a replay sees whether its own sandbox is busy, whatever its neighbour does", async () => {
    const settings = sandboxSettings("grades", parseArgs({ args: flags, options: sandboxFlags }).values);
    await withSandboxMachines(settings, async machines => {
        const open = () => openVm(playground, new AbortController().signal, async () => machines!.create());
        const [idle, working] = await Promise.all([open(), open()]);
        try {
            // less than the share that counts as busy, as on a crowded host
            const run = ["docker run -d --cpus 0.1 busybox sh -c 'while :; do :; done'"];
            expect(await working.setUp({ files: [], run, hidden: false }, false)).toBeUndefined();
            await expect.poll(() => idle.isBusy()).toBe(false);
            expect(await working.isBusy()).toBe(true);
        } finally {
            await Promise.all([idle.close(), working.close()]);
        }
    });
});
