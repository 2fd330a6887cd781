/** Unchanged programs, pulled through the mirror into one VM. They come from conda-forge, which needs micromamba. */
// @module-tag slow
import { beforeAll, expect, test } from "vitest";
import { openHeadless } from "../../src/image/headless/headless";
import { succeed } from "../bench/measure";
import { agentRunner, type Runner } from "../bench/runner";
import { realPrograms, type RealName } from "../real-images/programs";
import { startRealRegistry } from "../real-images/registry";
import { runRealJob } from "../real-images/run-job";

const names = Object.keys(realPrograms) as RealName[];

let runner: Runner;

beforeAll(async () => {
    const { mirror, close } = await startRealRegistry(names);
    const guest = await openHeadless({ mirror, memory: 1024 });
    await guest.engineReady();
    runner = agentRunner("node", guest.agent);
    return async () => {
        guest.close();
        await guest.machine.stop();
        await close();
    };
}, 1_800_000);

test.each(names)("%s does its job in the emulator, with the native result", async name => {
    const pull = await succeed(runner, `docker pull -q real/${name}`);
    const job = await runRealJob(runner, name);
    console.log(`${name}: pull ${pull.seconds.toFixed(0)} s, job ${job.seconds.toFixed(0)} s`);
    expect(job.output).not.toContain("Unable to find image");
});
