/** Runs work on sandboxes where they can hold its lesson, and otherwise in the VM. */
import pLimit, { type LimitFunction } from "p-limit";
import type { Lesson } from "../../course/format/lesson";
import { whyNotOnSandbox } from "../../course/format/requirements/sandbox-needs";
import type { Machine } from "../../machine/machine";
import type { SandboxMachines } from "../../machine/sandbox-machines";
import { DrydockError } from "../../shared/errors";
import { roomForMachines } from "../../shared/node/vm-capacity";

/** For `--jobs` with `--sandboxes`. A job mostly waits, so even a small server has room for several. */
export const SANDBOX_JOBS = { usual: 4, most: 200 };

/** Resolves to a running sandbox that can hold the lesson. The caller stops it. */
export type StartSandbox = (lesson: Lesson, signal?: AbortSignal) => Promise<Machine>;

export interface RoutedWork<Result> {
    /** `unfit` aborts when a sandbox cannot hold the lesson. The result is dropped then. */
    onSandboxes(start: StartSandbox, unfit: AbortSignal): Promise<Result>;
    /** Must use one VM at a time. */
    inVm(why: string): Promise<Result>;
}

export class SandboxRouter {
    readonly #inRoom: LimitFunction;

    /** `vms`: how many may run at once. They run on this computer, however large the server is. */
    constructor(
        private readonly machines: SandboxMachines,
        vms = roomForMachines(),
    ) {
        this.#inRoom = pLimit(vms);
    }

    async run<Result>(work: RoutedWork<Result>): Promise<Result> {
        const unfit = new AbortController();
        const check = (lesson: Lesson, offer = this.machines.offer): void => {
            const why = whyNotOnSandbox(lesson, offer);
            if (why !== undefined) unfit.abort(new DrydockError("sandbox.unfit", why, "Run it in the VM."));
            unfit.signal.throwIfAborted();
        };
        const start: StartSandbox = async (lesson, signal) => {
            check(lesson);
            const machine = this.machines.create();
            try {
                await machine.start(signal);
                // the nodes of a cluster may differ
                check(lesson, machine.offer);
                return machine;
            } catch (thrown) {
                await machine.stop();
                throw thrown;
            }
        };
        try {
            const result = await work.onSandboxes(start, unfit.signal);
            if (!unfit.signal.aborted) return result;
        } catch (thrown) {
            if (!unfit.signal.aborted) throw thrown;
        }
        return this.#inRoom(() => work.inVm((unfit.signal.reason as DrydockError).message));
    }
}
