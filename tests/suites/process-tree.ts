/** Stops a process with all that it has started. A process group would do that too, but sudo could not ask for a password in it. */
import { spawnSync } from "node:child_process";

function treeOf(top: number): number[] {
    const listed = spawnSync("ps", ["-A", "-o", "pid=", "-o", "ppid="], { encoding: "utf8" });
    const processes = listed.error ? [] : [...listed.stdout.matchAll(/(\d+) +(\d+)/g)];
    const tree = new Set([top]);
    for (const member of tree)
        for (const [, pid, parent] of processes) if (Number(parent) === member) tree.add(Number(pid));
    return [...tree];
}

export function terminateTree(top: number): void {
    for (const pid of treeOf(top)) {
        try {
            process.kill(pid, "SIGTERM");
        } catch {
            // it has exited, or belongs to root and ends with its parent
        }
    }
}
