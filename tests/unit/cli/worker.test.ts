import { expect, test, vi } from "vitest";
import type { Job } from "../../../src/cli/build/jobs";
import { Worker } from "../../../src/cli/build/worker";
import { silentReporter } from "../../../src/image/builder/stage-runner/reporter";

const job: Job = { kind: "checkpoints", lessons: [], background: false };

test("closing ends the running job, and a later one starts no process", async () => {
    const command = vi.fn(() => [process.execPath, "-e", "process.stdin.resume()"]);
    const worker = new Worker(command);
    const running = worker.run(job, silentReporter).catch((thrown: unknown) => thrown);
    await worker.close();
    expect(await running).toMatchObject({ code: "image.interrupted" });
    await expect(worker.run(job, silentReporter)).rejects.toMatchObject({ code: "image.interrupted" });
    expect(command).toHaveBeenCalledOnce();
});
