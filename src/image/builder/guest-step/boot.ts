/** The computer on which a step of a build runs. */
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createNodeMachine } from "../../../machine/emulator/node/node-machine";
import { until } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import type { LayeredDisk } from "../formats/chunks";
import { tailOf } from "../stage-runner/program";
import type { StageContext } from "../stage-runner/stage";
import { writeDraft } from "../stages/draft";
import { emulatorStage } from "../stages/emulator";
import { MEMORY, openDisk } from "../stages/image-parts";
import type { Inputs } from "../stages/inputs";
import { debianKernelStage } from "../stages/kernel/debian-kernel";

/** What the disk's init prints at its end, before the status. */
export const EXITED = "the step exited with status";

/** Milliseconds. Spark's step is the longest, and it may run at low priority. */
const TIMEOUT = 6 * 3600_000;

/** Boots the file `disk`, and resolves to the disk as its init left it. Rejects with "image.guest-script". */
export async function boot(
    inputs: Inputs,
    { disk, memory = MEMORY }: { disk: string; memory?: number },
    context: StageContext,
): Promise<LayeredDisk> {
    const { out, log, signal } = context;
    const parts = { emulator: emulatorStage(inputs), kernel: await debianKernelStage(inputs) };
    await Promise.all(Object.values(parts).map(stage => stage.make()));
    await writeDraft(join(out, "draft"), { ...parts, disk }, context);
    context.progress("running a step in the VM");
    let last: string | undefined;
    const machine = createNodeMachine({
        image: { base: pathToFileURL(join(out, "draft/")).href },
        memory,
        boot: "cold",
        onKernelLog(line) {
            appendFileSync(log, `${line}\n`);
            if (line.startsWith(EXITED) || line.includes("Kernel panic")) last ??= line.trim();
        },
    });
    try {
        await machine.start(signal);
        await until(() => last, { every: 200, timeout: TIMEOUT, what: "The step in the VM", signal });
        if (last === `${EXITED} 0`) return await openDisk(disk, (await machine.save()).disk);
        throw new DrydockError(
            "image.guest-script",
            `A step in the VM failed:\n${tailOf(log)}`,
            `The full log: ${log}`,
        );
    } finally {
        await machine.stop();
    }
}
