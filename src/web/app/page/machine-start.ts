/** Chooses the machine that the page opens with, and the checkpoint that it resumes from. */
import { isAbort } from "../../../shared/errors";
import type { MachineNeeds } from "../../../course/format/lesson-address";
import type { KeptPoint } from "../../../machine/checkpoints";
import type { Machine, StartFrom } from "../../../machine/machine";
import { explain } from "../../ui/common/explain";
import { lastPoint, resumesIn } from "../checkpoints/last-checkpoint";
import { pageMemoryOf, type PageMemory } from "../checkpoints/page-memory";
import { needsOf } from "../session/machine-needs";
import { startMachine, type Starting } from "../startup/starting";
import type { Claim } from "./claim-lesson";
import { preparedFor } from "./first-machine";
import type { GuestServices } from "./guest-services";
import type { Page, Site } from "./page";
import type { Visit } from "./visit";

export interface MachineStart {
    machine: Machine;
    point: KeptPoint | undefined;
    /** What the last page saved beside the checkpoint, or beside the guest on the server. */
    memory: PageMemory | undefined;
    /** Starts the machine, unless the entry chunk has. */
    start(): Starting;
    /** A later one, for the lesson that is open by then. */
    createMachine: (needs: MachineNeeds) => Machine;
    /** What the start of such a machine waits for. */
    beforeStart: () => Promise<void>;
}

export async function planMachineStart(
    { opening, notices, tell }: Page,
    { config }: Site,
    { first, sandbox, presentLesson }: Claim,
    visit: Visit,
    { packs, remote }: GuestServices,
): Promise<MachineStart> {
    const { lesson } = visit.first;
    const mayResume = (point: KeptPoint | undefined): boolean =>
        !point || (resumesIn(lesson, point) && visit.resumes(point));
    first.stopUnless(({ point }) => mayResume(point));
    const guessed = await first.starting;
    const last = guessed || remote ? guessed?.point : await lastPoint(lesson.id, opening.openPoints);
    const point = mayResume(last) ? last : undefined;
    // without the prebuilt checkpoint, the entry chunk's VM would run the cluster's setup for many minutes
    const lacksCheckpoint = !remote && !point && (await packs.lacksCheckpoint(lesson));
    const isLiveCluster = (): boolean => sandbox !== undefined && presentLesson().cluster !== undefined;
    const mustWait = config.imagePending || lacksCheckpoint || isLiveCluster();
    if (mustWait) first.stop();
    const begun = await first.starting;
    const beforeStart = (from?: KeptPoint): Promise<void> =>
        packs
            .forVm(from || remote ? undefined : presentLesson())
            .then(() => (isLiveCluster() ? packs.forLiveSetup(presentLesson()) : undefined))
            .catch((thrown: unknown) => {
                if (isAbort(thrown)) throw thrown; // another VM has replaced this one
                explain(notices, thrown);
            });
    const createMachine = (needs: MachineNeeds, from?: StartFrom): Machine =>
        remote?.createMachine(needs) ??
        opening.createMachine({ ...needs, prepared: preparedFor(opening, presentLesson()) }, from);
    const onServer = visit.continues ? remote?.memory() : undefined;
    const memory = point ? await pageMemoryOf(point, opening.openPoints, tell) : onServer;
    const machine = begun?.machine ?? createMachine(needsOf(lesson), point && { point: point.id });
    const start = (): Starting => begun ?? startMachine(machine, point, mustWait ? beforeStart(point) : undefined);
    return { machine, point, memory, start, createMachine, beforeStart };
}
