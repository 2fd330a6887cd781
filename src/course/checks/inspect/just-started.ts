/**
 * `docker run -d` returns before a program that fails at once has exited, and the engine learns of the exit later still.
 * How much later depends on the computer, so the kernel's view of the process decides, not the clock.
 */
import type { ContainerDetails } from "../../../machine/docker/docker";
import { delay } from "../../../shared/async/abort";
import type { CheckContext } from "../check";

/** Milliseconds that a program must have lasted. One that is busy must have had as much CPU time. */
const MIN_RUN_TIME = 1_000;

/** Milliseconds. The engine notes the time before it starts a container, which can take a minute on a busy computer. */
const RECENT = 5 * 60_000;

/** Milliseconds after which the engine is believed. Well within a check's timeout. */
const MAX_WAIT = 30_000;

const POLL_INTERVAL = 250;

/** Milliseconds in a clock tick of /proc. */
const TICK = 10;

export async function inspectOnceStarted(context: CheckContext, id: string): Promise<ContainerDetails | undefined> {
    const inspect = () => context.docker.containers.inspect(id, context.signal);
    let details = await inspect();
    // the guest's clock is set from this one, and may be ahead after a restore
    const started = Math.min(Date.parse(details?.startedAt ?? "") || 0, Date.now());
    const deadline = Math.min(Date.now() + MAX_WAIT, started + RECENT);
    while (details?.state === "running" && Date.now() < deadline) {
        const age = Date.now() - started;
        if (age >= MIN_RUN_TIME && (await hasStarted(context, details.pid))) break;
        await delay(Math.max(MIN_RUN_TIME - age, POLL_INTERVAL), context.signal);
        details = await inspect();
    }
    return details;
}

/** False if the process has exited, or has so far mostly waited for the CPU or the disk. */
async function hasStarted({ exec, signal }: CheckContext, pid: number): Promise<boolean> {
    const { code, stdout } = await exec(["cat", `/proc/${pid}/stat`], { signal });
    // the program's name may contain spaces and parentheses
    const [state = "", ...fields] = stdout.slice(stdout.lastIndexOf(")") + 2).split(" ");
    if (code !== 0 || ["Z", "X"].includes(state)) return false;
    // utime, stime, cutime and cstime
    const ticks = fields.slice(10, 14).reduce((sum, field) => sum + Number(field), 0);
    return !["R", "D"].includes(state) || ticks * TICK >= MIN_RUN_TIME;
}
