/** Runs the steps of a container image's build that need its own programs, in the emulator. */
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { writeExt4 } from "../disk/ext4-writer";
import { readTree } from "../disk/read-tree";
import { epochOf } from "../pins/lock";
import { PATH, type Build } from "../recipes/recipe";
import type { Inputs } from "../stages/inputs";
import { boot, EXITED } from "./boot";

/** The program that the initrd starts. */
const INIT = "/usr/sbin/drydock-init";
const SCRIPT = "/.step";

const START = `#!/bin/sh
export PATH=${PATH} HOME=/root LANG=C.UTF-8
mkdir /dev/shm
for folder in /dev/shm /tmp; do mount -t tmpfs -o mode=1777 tmpfs $folder; done
mount -t proc proc /proc
ln -s /proc/self/fd /dev/fd
ln -s fd/0 /dev/stdin
echo localhost >/proc/sys/kernel/hostname
sh -eu ${SCRIPT} </dev/null
status=$?
sync
echo
echo ${EXITED} $status
exec sleep infinity
`;

export interface GuestStep {
    /** Runs as root with `sh -eu`, and has /proc, /dev, a temporary /tmp and the loopback network. */
    script: string;
    /** As "NAME=value". */
    env?: readonly string[];
    /** In MB. */
    memory?: number;
    /** The files and folders that it writes; "/" for all. Their paths must not lead through a link. */
    outputs: readonly string[];
}

/** Runs a step on a copy of the build's root, a Debian system, and copies its outputs back. Rejects with "image.guest-script". */
export async function runInGuest(inputs: Inputs, build: Build, step: GuestStep): Promise<void> {
    const { script, env = [], memory, outputs } = step;
    const { root, log, signal, progress } = build;
    const out = await mkdtemp(join(build.work, "guest-"));
    const disk = join(out, "disk.img");
    const exports = env.map(entry => `export '${entry.replaceAll("'", "'\\''")}'\n`);
    const temporary = { [INIT]: START, [SCRIPT]: exports.join("") + script, "/etc/hosts": "127.0.0.1 localhost\n" };
    await writeExt4(disk, { date: Number(epochOf(inputs.lock)) }, async () => {
        const copy = root.clone();
        for (const [path, text] of Object.entries(temporary)) copy.write(path, text, { mode: 0o755 });
        return copy;
    });
    const changed = await boot(inputs, { disk, memory }, { out, log, signal, progress });
    try {
        const written = await readTree(changed, outputs);
        for (const path of [...Object.keys(temporary), "/lost+found"])
            if (root.has(path)) written.copy(path, path, root);
            else written.unlink(path);
        for (const path of outputs)
            if (path === "/") root.root.children = written.root.children;
            else root.copy(path, path, written);
    } finally {
        await changed.close();
        await rm(out, { recursive: true });
    }
}
