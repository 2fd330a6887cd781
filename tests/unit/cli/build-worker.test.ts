import { expect, test } from "vitest";
import { Worker } from "../../../src/cli/build/worker";
import { silentReporter } from "../../../src/image/builder/stage-runner/reporter";

test.each([true, false])("a worker that never gets to exit is killed (in the background: %s)", async background => {
    const worker = new Worker([process.execPath, "-e", "setInterval(() => {}, 1000)"], 1_000, 50);
    const job = worker.run({ kind: "checkpoints", lessons: [], background }, silentReporter);
    const refused = expect(job).rejects.toMatchObject({ code: "image.interrupted" });
    await worker.close();
    await refused;
});
