import { succeed, writeFiles } from "../bench/measure";
import type { Run, Runner } from "../bench/runner";
import { realPrograms, type RealName } from "./programs";

const FOLDER = "/root/real-job";

/** Rejects with "bench.command-failed", also after a wrong result. */
export async function runRealJob(runner: Runner, name: RealName): Promise<Run> {
    const { files, job, prints } = realPrograms[name];
    await writeFiles(runner, FOLDER, { ...files, job, expected: `${prints}\n` });
    const run = await succeed(
        runner,
        `docker run --rm -v ${FOLDER}:/app -w /app real/${name} bash -e job >/tmp/printed`,
    );
    await succeed(runner, `diff ${FOLDER}/expected /tmp/printed`);
    return run;
}
