/** Runs the few steps of a container image's build that need its own programs, in the emulator. */
import { appendFile, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createNodeMachine } from "../../../machine/emulator/node/start";
import { until } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { writeExt4 } from "../disk/ext4-writer";
import type { ChangedBlock } from "../formats/chunks";
import { epochOf } from "../pins/lock";
import type { StageContext } from "../stage-runner/stage";
import { writeDraft } from "../stages/draft";
import { emulatorStage } from "../stages/emulator";
import { MEMORY, openDisk } from "../stages/image-parts";
import type { Inputs } from "../stages/inputs";
import { debianKernelStage } from "../stages/kernel/debian-kernel";
import type { Tree } from "../tree/tree";
import { readTree } from "./read-tree";

/** The program that the initrd starts. */
const INIT = "/usr/sbin/drydock-init";
const SCRIPT = "/.step";
const EXITED = "the step exited with status";

/** Milliseconds. The longest step takes a few minutes on an idle computer, and it may run at low priority. */
const TIMEOUT = 3600_000;

const START = `#!/bin/sh
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8
mkdir /dev/shm
for folder in /dev/shm /tmp; do mount -t tmpfs -o mode=1777 tmpfs $folder; done
mount -t proc proc /proc
ln -s /proc/self/fd /dev/fd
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
    /** The files and folders that it writes. Their paths must not lead through a link. */
    outputs: readonly string[];
}

/** Runs a step on a copy of `tree`, a Debian root, and copies its outputs back. Rejects with "image.guest-script". */
export async function runInGuest(
    inputs: Inputs,
    tree: Tree,
    { script, outputs }: GuestStep,
    context: StageContext,
): Promise<void> {
    const parts = { emulator: emulatorStage(inputs), kernel: await debianKernelStage(inputs) };
    await Promise.all(Object.values(parts).map(stage => stage.make()));
    const work = await mkdtemp(join(context.out, "guest-"));
    const disk = join(work, "disk.img");
    await writeExt4(disk, Number(epochOf(inputs.lock)), async () => {
        const root = tree.clone();
        root.write(INIT, START, { mode: 0o755 });
        root.write(SCRIPT, script);
        return root;
    });
    await writeDraft(join(work, "draft"), { ...parts, disk }, context);
    context.progress("running a step in the VM");
    const changed = await openDisk(disk, await boot(join(work, "draft"), context));
    try {
        const written = await readTree(changed, outputs);
        for (const path of outputs) tree.copy(path, path, written);
    } finally {
        await changed.close();
        await rm(work, { recursive: true });
    }
}

/** Resolves to the blocks that the guest wrote. */
async function boot(image: string, { signal, log }: StageContext): Promise<ChangedBlock[]> {
    const lines: string[] = [];
    const machine = createNodeMachine({
        image: { base: pathToFileURL(`${image}/`).href },
        memory: MEMORY,
        boot: "cold",
        onKernelLog: line => lines.push(line),
    });
    try {
        await machine.start(signal);
        const last = await until(() => lines.find(line => line.startsWith(EXITED) || line.includes("Kernel panic")), {
            every: 200,
            timeout: TIMEOUT,
            what: "The step in the VM",
            signal,
        });
        if (last.trim() === `${EXITED} 0`) return (await machine.save()).disk;
        throw new DrydockError(
            "image.guest-script",
            `A step in the VM failed:\n${lines.slice(-15).join("\n")}`,
            `The full log: ${log}`,
        );
    } finally {
        await machine.stop();
        await appendFile(log, `${lines.join("\n")}\n`);
    }
}
