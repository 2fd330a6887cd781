/** Samples the resident memory of some processes once a second, so a shorter peak may be missed. */
import { execFile } from "node:child_process";

/** Adds up the processes of the group `group` whose command line matches `pattern`, and all that they have started. */
export function watchMemory(group: number, pattern: RegExp): { peakMegabytes(): number; stop(): void } {
    let peak = 0;
    const sample = (listed: string): void => {
        const processes = [...listed.matchAll(/^ *(\d+) +(\d+) +(\d+) +(\d+) (.*)$/gm)].map(
            ([, pid, parent, pgid, kibibytes, command]) => ({ pid, parent, pgid, kibibytes, command }),
        );
        const counted = new Set(processes.filter(one => Number(one.pgid) === group && pattern.test(one.command!)));
        for (const { pid } of counted) for (const one of processes) if (one.parent === pid) counted.add(one);
        peak = Math.max(
            peak,
            [...counted].reduce((sum, { kibibytes }) => sum + Number(kibibytes), 0),
        );
    };
    const columns = ["pid", "ppid", "pgid", "rss", "args"].flatMap(column => ["-o", `${column}=`]);
    const timer = setInterval(() => execFile("ps", ["-A", "-ww", ...columns], (_, listed) => sample(listed)), 1_000);
    return { peakMegabytes: () => Math.round((peak * 1024) / 1e6), stop: () => clearInterval(timer) };
}
