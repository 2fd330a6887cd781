/**
 * A step passes some time after its work is done, and a checkpoint may have been saved in between. So a step that passed
 * after the restored checkpoint may have lost nothing. The VM is asked where the step's checks allow it;
 * otherwise the time of the last command decides.
 */
import type { CommandRecord } from "../checks/check";
import type { Expectation, Lesson, Step } from "../format/lesson";
import type { VersionProgress } from "../../shared/storage/stores";
import type { Gap } from "./runner";
import { lostWork, onlyLooks } from "./lost-work";

const STATE_KINDS = ["container", "image", "volume", "network", "compose", "service", "link"];

/** Files outlive the VM, so a check of a Compose file alone says nothing about it. */
function looksAtState({ kind, spec }: Expectation): boolean {
    if (kind !== "compose") return STATE_KINDS.includes(kind);
    const { file, services } = spec as { file?: unknown; services?: unknown };
    return file === undefined || services !== undefined;
}

/** The step's checks of what exists in the VM. */
export const stateChecks = (step: Step): Expectation[] => step.expect.filter(looksAtState);

/** For a step that passes now and has no such checks: when the last command that may have changed the VM exited. */
export const lastChange = (step: Step, commands: readonly CommandRecord[]): number | undefined =>
    stateChecks(step).length > 0 ? undefined : commands.findLast(({ command }) => !onlyLooks(command))?.at;

/** What is known of the passed steps' work in the current VM. */
export class RestoredWork {
    /** When the VM began; 0 while there is none. */
    #since = 0;
    #gaps: readonly Gap[] = [];
    /** Ids of steps that passed in a gap, and whose work the VM has been found to lack. */
    readonly #missing = new Set<string>();

    /** Returns whether that is news. */
    inMachine(since: number, gaps: readonly Gap[]): boolean {
        if (since === this.#since && gaps.length === this.#gaps.length) return false;
        [this.#since, this.#gaps] = [since, gaps];
        this.#missing.clear();
        return true;
    }

    /** The gap in which a step passed, while its `stateChecks` have yet to tell whether the VM has its work. */
    doubt(step: Step, { passed }: VersionProgress): Gap | undefined {
        const at = passed[step.id]?.workedAt ?? passed[step.id]?.at;
        if (at === undefined || this.#missing.has(step.id) || stateChecks(step).length === 0) return undefined;
        return this.#gaps.find(({ from, to }) => at > from && at < to);
    }

    lacks(step: Step): void {
        this.#missing.add(step.id);
    }

    /** As `lostWork`. Its commands come from the solution, which a challenge does not show. */
    lost(current: Step, lesson: Lesson, progress: VersionProgress, commands: readonly CommandRecord[]): string[] {
        if (lesson.challenge) return [];
        const steps = lesson.steps.map(step => {
            const passed = this.doubt(step, progress) ? undefined : progress.passed[step.id];
            return { step, passedAt: passed?.workedAt ?? passed?.at };
        });
        return lostWork(current, steps, { since: this.#since, gaps: this.#gaps, commands });
    }
}
