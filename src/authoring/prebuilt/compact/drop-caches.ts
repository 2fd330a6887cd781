/** After a setup, the guest's page cache holds the images that it has unpacked: hundreds of megabytes that are also on its disk. */
import { until } from "../../../shared/async/abort";
import { DrydockError } from "../../../shared/errors";
import { openHeadless } from "../../../image/headless/headless";
import type { BuiltImage } from "../../../image/store/current-image";
import { isBusy } from "../../../machine/busy";
import { clockSetterFor } from "../../../machine/guest/clock";
import { capability, startedFrom, type Tuning } from "../../../machine/machine";

export interface PrebuiltCluster {
    image: BuiltImage;
    /** Of its checkpoint, in the image. */
    path: string;
    /** MB */
    memory: number;
    healthCheck: string;
    clockOnlyAdvances?: boolean;
}

/** Mapped pages stay, and the kernel zeroes the others. Then it reads again what a first prompt needs. */
const DROP = "sync && echo 1 >/proc/sys/vm/drop_caches && bash -lic 'ls; docker ps'";

/** Seconds, as for a command of a setup. */
const PATIENCE = 600;

/** Resumes the cluster, and saves it without its page cache in `pointsFolder`. Resolves to the checkpoint's id. */
export async function dropCaches(cluster: PrebuiltCluster, pointsFolder: string, signal: AbortSignal): Promise<string> {
    const { image, path, memory, healthCheck } = cluster;
    const setClock = clockSetterFor(cluster);
    const guest = await openHeadless({ image, prepared: path, leastMemory: memory, pointsFolder, setClock, signal });
    const { agent, machine } = guest;
    const run = (command: string) =>
        agent.exec(["timeout", `${PATIENCE}`, "bash", "-c", command], { cwd: "/workspace", signal });
    try {
        if (!startedFrom(machine, "prepared")) throw failed("The VM did not start from the cluster's checkpoint.");
        await guest.engineReady(signal);
        const { code, stderr } = await run(DROP);
        if (code !== 0) throw failed(`"${DROP}" exited with status ${code}: ${stderr.trim()}`);
        await until(async () => ((await run(healthCheck)).code === 0 ? true : undefined), {
            every: 5_000,
            timeout: 1000 * PATIENCE,
            what: `The cluster's health check "${healthCheck}"`,
            signal,
        });
        await settle(capability(machine, "tuning"), signal);
        return (await capability(machine, "checkpoints").keep({ lesson: path, step: "", reason: "latest" })).id;
    } finally {
        guest.close();
        await machine.stop();
    }
}

/** Seconds in a row that the guest must be idle, and how long that is waited for. */
const IDLE = { seconds: 5, within: 120 };

/** The work that this resume has caused would otherwise continue in each student's VM. */
async function settle(tuning: Tuning, signal: AbortSignal): Promise<void> {
    for (let second = 0, idle = 0; idle < IDLE.seconds && second < IDLE.within; second++) {
        signal.throwIfAborted();
        idle = (await isBusy(tuning)) ? 0 : idle + 1;
    }
}

const failed = (message: string): DrydockError =>
    new DrydockError("prepared.failed", message, "Try again: npm run drydock -- image prepare");
