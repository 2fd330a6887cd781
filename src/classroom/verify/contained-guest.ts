/**
 * The machine in which a student's work runs. The emulator or a sandbox on a server, never a native guest: the commands are
 * a stranger's, and run as root. It has its own Docker Hub, in memory.
 */
import type { StartSandbox } from "../../authoring/solve/sandbox-router";
import type { Lesson } from "../../course/format/lesson";
import { openHeadless, type HeadlessOptions } from "../../image/headless/headless";
import type { Guest } from "../../machine/guest/guest";
import { memoryStorage, type HubStorage } from "../../sandbox/internet/hub/storage/storage";
import { delay } from "../../shared/async/abort";
import { DrydockError } from "../../shared/errors";
import { overriding } from "../../shared/overriding";

/** Bytes that the guest may write to its disk, and push to the Docker Hub; this process holds both in memory. */
const DISK_LIMIT = 1 << 30;
const PUSH_LIMIT = 512 << 20;

/** Real images are large, and so are those that need more than 1 GB of memory, such as Spark's. */
const diskLimitOf = ({ requires }: Pick<Lesson, "requires">, hasMirror: boolean): number =>
    hasMirror || requires.memory > 1024 ? 3 * DISK_LIMIT : DISK_LIMIT;

const WATCH_MILLISECONDS = 2_000;

const tooMuch = (what: string, bytes: number): DrydockError =>
    new DrydockError("verify.too-large", `The work ${what} more than ${bytes / 2 ** 20} MiB.`, "Review it by hand.");

export interface ContainedGuest {
    guest: Guest;
    /** Aborts with the reason when the machine is lost or a limit is reached. */
    signal: AbortSignal;
    close: () => Promise<void>;
}

export async function openContained(
    lesson: Lesson,
    outer: AbortSignal,
    startSandbox: StartSandbox | undefined,
    options: Pick<
        HeadlessOptions,
        "prepared" | "mirror" | "mirrorBefore" | "relay" | "followRelay" | "watch" | "buildPack"
    >,
): Promise<ContainedGuest> {
    const ended = new AbortController();
    const signal = AbortSignal.any([outer, ended.signal]);
    const guest = await openHeadless({
        ...options,
        native: false,
        sandbox: await startSandbox?.(lesson, signal),
        signal,
        hub: limitedHub(error => ended.abort(error)),
        isProject: lesson.project,
        standIns: lesson.requires.standIns,
        leastMemory: lesson.requires.memory,
    });
    const { tuning } = guest.machine;
    void guest.agent.end.then(reason => ended.abort(reason));
    const watch = async (): Promise<void> => {
        if (!tuning) return; // a sandbox's disk has a fixed size
        const limit = diskLimitOf(lesson, Boolean(options.mirror));
        while ((await tuning.statistics()).diskBytesWritten <= limit) await delay(WATCH_MILLISECONDS, signal);
        throw tooMuch("writes", limit);
    };
    watch().catch((thrown: unknown) => ended.abort(thrown));
    async function close(): Promise<void> {
        ended.abort();
        guest.close();
        await guest.machine.stop();
    }
    return { guest, signal, close };
}

function limitedHub(onFull: (error: DrydockError) => void): HubStorage {
    const storage = memoryStorage();
    let pushed = 0;
    const draft = async () => {
        const plain = await storage.blobs.draft();
        return overriding(plain, {
            async write(chunk) {
                pushed += chunk.byteLength;
                if (pushed <= PUSH_LIMIT) return plain.write(chunk);
                const error = tooMuch("pushes", PUSH_LIMIT);
                onFull(error);
                throw error;
            },
        });
    };
    return { ...storage, blobs: overriding(storage.blobs, { draft }) };
}
