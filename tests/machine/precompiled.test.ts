// @module-tag slow
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startMachine } from "./machine";

test("a checkpoint gets the rehearsal's code for a program that it starts later, and nothing else of the rehearsal", async () => {
    const pointsFolder = await mkdtemp(join(tmpdir(), "drydock-points-"));
    onTestFinished(() => rm(pointsFolder, { recursive: true, force: true }));
    const first = await startMachine({ pointsFolder });
    const { id } = await first.machine.keep({ lesson: "", step: "", reason: "latest" }).finally(() => first.stop());

    const { machine, agent, engineReady, stop } = await startMachine({ pointsFolder, boot: { point: id } });
    onTestFinished(stop);
    await engineReady();
    const pages = async () => (await machine.statistics()).precompiledPages;
    const run = (script: string) => agent.exec(["bash", "-ec", script]);
    expect(await pages()).toBe(0);
    machine.prefetch();
    await expect.poll(pages, { timeout: 120_000 }).toBeGreaterThan(100);

    const traces = "docker ps -aq; docker images -q flask; docker images -q warm; docker volume ls -q";
    expect(await run(`${traces}; ls -d /tmp/flask /tmp/compose /root/.bash_history 2>/dev/null || true`)).toMatchObject(
        {
            stdout: "",
            code: 0,
        },
    );

    const sum = "import json; print(json.dumps(sum(range(100000))))";
    await run("docker run --rm busybox true");
    const before = await pages();
    expect(await run(`docker run --rm python:3.13-slim python -c '${sum}'`)).toMatchObject({ stdout: "4999950000\n" });
    // Python's pages were not in memory before
    await expect.poll(pages, { timeout: 120_000 }).toBeGreaterThan(before + 100);
});
