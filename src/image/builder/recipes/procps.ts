import type { Tree } from "../tree/tree";

/** Where the base keeps the programs, outside PATH. */
const PROCPS = "/usr/lib/drydock/procps";

/** Puts ps, top and their like in PATH, for an image whose official counterpart has them. */
export function addProcps(root: Tree): void {
    for (const name of ["free", "kill", "pgrep", "pmap", "ps", "top", "uptime", "vmstat"])
        root.symlink(`/usr/bin/${name}`, `${PROCPS}/${name}`);
    root.symlink("/usr/bin/pkill", `${PROCPS}/pgrep`);
    root.symlink("/usr/lib/x86_64-linux-gnu/libproc2.so.0", `${PROCPS}/libproc2.so.0`);
}
