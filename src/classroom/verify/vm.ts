/**
 * The VM in which a student's work is replayed. The emulator or a sandbox on a server, never a native guest: the commands are
 * a stranger's, and run as root. Its internet is answered from the image's files, with its own Docker Hub in memory.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openShell } from "../../machine/agent/shell";
import { preparedName } from "../../authoring/prebuilt/name";
import type { StartSandbox } from "../../authoring/solve/sandbox-router";
import { delay } from "../../shared/async/abort";
import { DrydockError } from "../../shared/errors";
import { Lifetime } from "../../shared/async/lifetime";
import { overriding } from "../../shared/overriding";
import { createDocker } from "../../machine/docker/client";
import { checkInTime } from "../../course/runner/check-in-time";
import { takePrepared } from "../../course/runner/prebuilt-lesson";
import { RunningCommands } from "../../course/runner/running-commands";
import { setScene } from "../../course/runner/setup";
import { createStepChecker } from "../../course/runner/step-checker";
import { onHost, terminalsOn } from "../../machine/guest/cluster-access/on-host";
import { isSandboxBusy } from "../../machine/guest/sandbox-busy";
import { currentImage } from "../../image/store/current-image";
import { openHeadless } from "../../image/headless/headless";
import { memoryStorage, type HubStorage } from "../../sandbox/internet/hub/storage/storage";
import { hostOfTerminal } from "../../course/format/cluster-setup/cluster";
import { sharesCheckpoint } from "../../course/format/cluster-setup/on-cluster";
import type { Lesson } from "../../course/format/lesson";
import { createMemoryStorage } from "../../shared/storage/memory";
import { isBusy } from "../../machine/busy";
import { preparedPath, startedFrom } from "../../machine/machine";
import { createWorkspace } from "../../course/workspace/create-workspace";
import type { ReplayVm } from "./replay-vm";

/** Bytes that the guest may write to its disk, and push to the Docker Hub; this process holds both in memory. */
const DISK_LIMIT = 1 << 30;
const PUSH_LIMIT = 512 << 20;

const WATCH_MILLISECONDS = 2_000;

const tooMuch = (what: string, bytes: number) =>
    new DrydockError("verify.too-large", `The work ${what} more than ${bytes >> 20} MiB.`, "Review it by hand.");

export async function openVm(lesson: Lesson, outer: AbortSignal, startSandbox?: StartSandbox): Promise<ReplayVm> {
    const ended = new AbortController();
    const signal = AbortSignal.any([outer, ended.signal]);
    const name = startSandbox ? undefined : preparedName(lesson);
    const hasPrepared = name !== undefined && existsSync(join((await currentImage()).folder, preparedPath(name)));
    const workspace = await createWorkspace({
        lesson: lesson.id,
        start: lesson.start,
        store: createMemoryStorage().workspace,
    });
    const running = new RunningCommands();
    const checker = createStepChecker({ running: () => running.list() });
    const guest = await openHeadless({
        native: false,
        sandbox: await startSandbox?.(lesson, signal),
        signal,
        hub: limitedHub(error => ended.abort(error)),
        standIns: lesson.requires.standIns,
        leastMemory: lesson.requires.memory,
        prepared: hasPrepared ? preparedPath(name) : undefined,
    });
    const { agent, machine, docker } = guest;
    const { tuning } = machine;
    const lifetime = new Lifetime();
    lifetime.add(guest.close);
    const close = async () => {
        ended.abort();
        lifetime.end();
        await machine.stop();
    };
    void agent.end.then(reason => ended.abort(reason));
    const watch = async () => {
        if (!tuning) return; // a sandbox's disk has a fixed size
        while ((await tuning.statistics()).diskBytesWritten <= DISK_LIMIT) await delay(WATCH_MILLISECONDS, signal);
        throw tooMuch("writes", DISK_LIMIT);
    };
    watch().catch((thrown: unknown) => ended.abort(thrown));
    const prepared = startedFrom(machine, "prepared") && !sharesCheckpoint(lesson);
    try {
        await guest.engineReady(signal);
        if (prepared) takePrepared({ engine: { state: { lesson, scenesSet: {} } }, workspace });
        lifetime.add(await workspace.attach(agent.files));
        lifetime.add(checker.attach(guest));
    } catch (thrown) {
        await close();
        throw thrown;
    }
    return {
        signal,
        workspace,
        dockerIn(terminal) {
            const host = hostOfTerminal(lesson.cluster, terminal);
            return host ? createDocker(onHost(agent, host)) : docker;
        },
        running,
        prepared,
        openShell: (size, terminal) => openShell(terminalsOn(agent, hostOfTerminal(lesson.cluster, terminal)), size),
        setUp: (scene, keepFiles) =>
            setScene(scene, { agent, write: (path, content) => workspace.write(path, content) }, { signal, keepFiles }),
        check: (step, observed, readsOnly) =>
            checkInTime(checker.check, step, observed, { signal, stopAtFailure: false, readsOnly }),
        isBusy: () => (tuning ? isBusy(tuning) : isSandboxBusy(agent)),
        sleep: milliseconds => delay(milliseconds, signal),
        close,
    };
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
