/** The VM in which a student's work is replayed. Its internet is answered from the image's files. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openShell } from "../../machine/agent/shell";
import { preparedName } from "../../authoring/prebuilt/name";
import type { StartSandbox } from "../../authoring/solve/sandbox-router";
import { delay } from "../../shared/async/abort";
import { Lifetime } from "../../shared/async/lifetime";
import { createDocker } from "../../machine/docker/client";
import { checkInTime } from "../../course/runner/check-in-time";
import { takePrepared } from "../../course/runner/prebuilt-lesson";
import { RunningCommands } from "../../course/runner/running-commands";
import { setScene } from "../../course/runner/setup";
import { createStepChecker } from "../../course/runner/step-checker";
import { onHost, terminalsOn } from "../../machine/guest/cluster-access/on-host";
import { isSandboxBusy } from "../../machine/guest/sandbox-busy";
import { currentImage } from "../../image/store/current-image";
import { hostOfTerminal } from "../../course/format/cluster-setup/cluster";
import { sharesCheckpoint } from "../../course/format/cluster-setup/on-cluster";
import type { Lesson } from "../../course/format/lesson";
import { createMemoryStorage } from "../../shared/storage/memory";
import { isBusy } from "../../machine/busy";
import { preparedPath, startedFrom } from "../../machine/machine";
import { createWorkspace } from "../../course/workspace/create-workspace";
import { openContained } from "./contained-guest";
import type { ReplayVm } from "./replay-vm";

export async function openVm(lesson: Lesson, outer: AbortSignal, startSandbox?: StartSandbox): Promise<ReplayVm> {
    const name = startSandbox ? undefined : preparedName(lesson);
    const hasPrepared = name !== undefined && existsSync(join((await currentImage()).folder, preparedPath(name)));
    const workspace = await createWorkspace({
        lesson: lesson.id,
        start: lesson.start,
        store: createMemoryStorage().workspace,
    });
    const running = new RunningCommands();
    const checker = createStepChecker({ running: () => running.list() });
    const contained = await openContained(lesson, outer, startSandbox, {
        prepared: hasPrepared ? preparedPath(name) : undefined,
    });
    const { guest, signal } = contained;
    const { agent, machine, docker } = guest;
    const { tuning } = machine;
    const lifetime = new Lifetime();
    const close = async () => {
        lifetime.end();
        await contained.close();
    };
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
