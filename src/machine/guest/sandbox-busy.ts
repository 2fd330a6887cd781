/** A sandbox counts no instructions, and its /proc/stat is the host's. Its root cgroup and its processes are its own. */
import { delay } from "../../shared/async/abort";
import type { Agent } from "../agent/agent";

/** Of one CPU. Health checks, or an idle cluster, take less. */
const BUSY_SHARE = 0.2;

const LOOK_MILLISECONDS = 1_000;

/**
 * Prints the microseconds of CPU time so far, from cgroup v1 or v2, and then the state of each thread but those of
 * this command and of its parent, the agent.
 */
const SAMPLE = `cd /sys/fs/cgroup
if read -r used <cpuacct/cpuacct.usage; then echo $((used / 1000)); else read -r _ used <cpu.stat; echo "$used"; fi
exec ps -L -N -p "$$,$PPID" -o state=`;

async function sample(agent: Pick<Agent, "exec">): Promise<{ at: number; used: number; working: boolean }> {
    const { stdout } = await agent.exec(["sh", "-c", SAMPLE]);
    const working = /^[RD]$/m.test(stdout); // runnable, or waiting for the disk
    return { at: performance.now(), used: parseInt(stdout) / 1_000, working };
}

/** Whether a thread is runnable, or waits for the disk, at this moment. */
export const hasWork = async (agent: Pick<Agent, "exec">): Promise<boolean> => (await sample(agent)).working;

/** Whether the sandbox computes. Takes a second. Rejects if it has stopped. */
export async function isSandboxBusy(agent: Pick<Agent, "exec">): Promise<boolean> {
    const before = await sample(agent);
    await delay(LOOK_MILLISECONDS);
    const after = await sample(agent);
    // on a crowded host, a sandbox with work to do may get only a small share
    const isStarved = before.working && after.working;
    return isStarved || (after.used - before.used) / (after.at - before.at) >= BUSY_SHARE;
}
