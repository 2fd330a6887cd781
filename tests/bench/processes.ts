/** What Linux counts of the process that runs a VM. */
import { readdirSync, readFileSync } from "node:fs";
import { delay } from "../../src/shared/async/abort";

/** USER_HZ is 100 on every architecture that has a browser. */
const TICK_MILLISECONDS = 10;

function read(pid: number, name: string): string {
    try {
        return readFileSync(`/proc/${pid}/${name}`, "utf8");
    } catch {
        return ""; // it has exited
    }
}

const field = (pid: number, name: string): number =>
    Number(new RegExp(`${name}:\\s+(\\d+)`).exec(read(pid, "status"))?.[1]);

/** The largest of Chromium's renderers and Firefox's content processes that this process has started, but for `known`. */
export function tabProcess(known: readonly number[] = []): number {
    const isOurs = (pid: number): boolean => pid === process.pid || (pid > 1 && isOurs(field(pid, "PPid")));
    return readdirSync("/proc")
        .map(Number)
        .filter(pid => /--type=renderer|-contentproc/.test(read(pid, "cmdline")) && isOurs(pid))
        .filter(pid => !known.includes(pid))
        .reduce((largest, pid) => (peakMemory(pid) > peakMemory(largest) ? pid : largest));
}

/** Resident, in MB. */
export const peakMemory = (pid = tabProcess()): number => (field(pid, "VmHWM") * 1024) / 1e6;

/** Chromium's workers in this process, by thread: the seconds for which each has had a core. */
export function workerSeconds(pid: number): Map<string, number> {
    const workers = readdirSync(`/proc/${pid}/task`).filter(id =>
        /^DedicatedWorker/.test(read(pid, `task/${id}/comm`)),
    );
    return new Map(workers.map(id => [id, Number(read(pid, `task/${id}/schedstat`).split(" ")[0]) / 1e9]));
}

/** The share of one core that all its threads use during the next `milliseconds`. */
export async function cpuShare(pid: number, milliseconds: number): Promise<number> {
    const ticks = (): number => {
        // the name in parentheses may have spaces
        const [user, system] = read(pid, "stat").split(") ").at(-1)!.split(" ").slice(11);
        return Number(user) + Number(system);
    };
    const before = ticks();
    await delay(milliseconds);
    return ((ticks() - before) * TICK_MILLISECONDS) / milliseconds;
}
