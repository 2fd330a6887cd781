/** The process that builds. It exits when its standard input closes. */
import { createInterface } from "node:readline";
import { asDrydockError, messageOf } from "../../shared/errors";
import { interrupted } from "../../shared/node/interrupted";
import type { Reporter } from "../../image/builder/stage-runner/reporter";
import { runJob, type JobEvent, type ToWorker } from "./jobs";
import { lowerPriority } from "./low-priority";

// Standard output carries the messages, so whatever a library prints goes to standard error.
const toParent = process.stdout.write.bind(process.stdout);
process.stdout.write = process.stderr.write.bind(process.stderr);
process.stdout.on("error", () => undefined); // the parent is gone, and standard input closes too

const stop = new AbortController();

function reporterFor(send: (event: JobEvent) => void): Reporter {
    return {
        begin(stage) {
            send({ kind: "begin", stage });
            return {
                progress: text => send({ kind: "progress", stage, text }),
                done: how => send({ kind: "finish", stage, how }),
                failed: () => send({ kind: "finish", stage, how: "failed" }),
            };
        },
        note: text => send({ kind: "note", text }),
        end: () => undefined,
    };
}

async function work({ id, job }: ToWorker): Promise<void> {
    const send = (event: JobEvent): void => void toParent(`${JSON.stringify({ ...event, id })}\n`);
    if (job.background) await lowerPriority();
    try {
        await runJob(job, reporterFor(send), stop.signal);
        send({ kind: "done" });
    } catch (thrown) {
        const advice = "Run the command again; finished stages are not built again.";
        const error = asDrydockError(thrown, "image.build-failed", "The build failed.", advice);
        const cause = error.cause === undefined ? undefined : messageOf(error.cause);
        send({ kind: "error", code: error.code, message: error.message, advice: error.advice, cause });
    }
}

const jobs: Promise<void>[] = [];
const lines = createInterface({ input: process.stdin });
lines.on("line", line => jobs.push(work(JSON.parse(line) as ToWorker)));
await Promise.race([new Promise(resolve => lines.once("close", resolve)), interrupted()]);
stop.abort(new Error("interrupted"));
await Promise.all(jobs);
process.stdin.destroy();
