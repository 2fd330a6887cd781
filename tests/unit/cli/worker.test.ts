import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { Job } from "../../../src/cli/build/jobs";
import { Worker } from "../../../src/cli/build/worker";
import { silentReporter } from "../../../src/image/builder/stage-runner/reporter";
import { root } from "../../../src/shared/node/project";

const job: Job = { kind: "checkpoints", lessons: [], background: false };

test("closing ends the running job, and a later one starts no process", async () => {
    const worker = new Worker([process.execPath, "-e", "process.stdin.resume()"], 50);
    const running = worker.run(job, silentReporter).catch((thrown: unknown) => thrown);
    await worker.close();
    expect(await running).toMatchObject({ code: "image.interrupted" });
    // a new process would never answer
    await expect(worker.run(job, silentReporter)).rejects.toMatchObject({ code: "image.interrupted" });
});

/** It finishes each job at once, with a note that holds its process id. */
const ECHO = `require("node:readline").createInterface({ input: process.stdin }).on("line", line => {
    const { id } = JSON.parse(line);
    for (const event of [{ kind: "note", text: String(process.pid) }, { kind: "done" }])
        console.log(JSON.stringify({ ...event, id }));
})`;

test("a process serves the jobs that follow at once, exits when it is idle, and is replaced", async () => {
    const worker = new Worker([process.execPath, "-e", ECHO], 50);
    const pids: string[] = [];
    const run = () => worker.run(job, { ...silentReporter, note: text => void pids.push(text) });
    await run();
    await run();
    await vi.waitFor(() => expect(() => process.kill(Number(pids[0]), 0)).toThrow("ESRCH"), 20_000);
    await run();
    await worker.close();
    expect(pids.map(pid => pid === pids[0])).toEqual([true, true, false]);
    for (const pid of pids) expect(() => process.kill(Number(pid), 0)).toThrow("ESRCH");
});

test.runIf(existsSync("/proc/self/autogroup"))("a background job lowers its own session's priority only", async () => {
    const module = JSON.stringify(join(root, "src/cli/build/low-priority.ts"));
    const script = `const { lowerPriority } = await import(${module});
        await lowerPriority();
        const text = process.getBuiltinModule("node:fs").readFileSync("/proc/self/autogroup", "utf8");
        for (const event of [{ kind: "note", text }, { kind: "done" }]) console.log(JSON.stringify({ ...event, id: 1 }));`;
    const worker = new Worker([process.execPath, "--import", "tsx", "--input-type=module", "-e", script], 50);
    const own = readFileSync("/proc/self/autogroup", "utf8");
    const note = vi.fn();
    await worker.run({ ...job, background: true }, { ...silentReporter, note });
    await worker.close();
    expect(note).toHaveBeenCalledWith(expect.stringContaining("nice 19"));
    expect(readFileSync("/proc/self/autogroup", "utf8")).toBe(own);
});
