/**
 * The first build's many stages as five steps. How far it is follows from the stages that run now, so it does not matter
 * which process runs them, or which ones the cache had already.
 */
import type { BuildStep } from "../../../shared/domain/pack-status";
import { stageWords, withCount } from "../stage-runner/stage-words";
import { BUILD_SECONDS } from "./build-times";
import { stageSecondsLeft, type RunningStage } from "./running-stages";

interface Step {
    words: string;
    stages: RegExp;
    /** Those of its stages that decide its duration, in order. */
    chain: readonly string[];
    after: readonly Step[];
    /** Stages of another step, before whose end this one cannot begin. */
    waitsFor?: RegExp;
}

const programs: Step = {
    words: stageWords("agent"),
    stages: /^(agent|c-toolchain|runtime)$/,
    chain: ["agent"],
    after: [],
};
const system: Step = {
    words: stageWords("guest-root"),
    stages: /^(trust|base-root|guest-root|guest-git|debian-kernel|emulator)$/,
    chain: ["base-root", "guest-root"],
    after: [],
};
const images: Step = {
    words: "Building the first container images",
    stages: /^(debian-busybox|hub-(hello-world|debian|busybox|python))$/,
    chain: ["hub-python"],
    after: [],
    waitsFor: /^(trust|base-root)$/,
};
const disk: Step = {
    words: stageWords("disk"),
    stages: /^(preloaded|disk)$/,
    chain: ["disk"],
    after: [programs, system, images],
};
const snapshot: Step = {
    words: stageWords("snapshot"),
    // the pack "core" is built beside the snapshot, which keeps only one CPU busy
    stages: /^(snapshot|base|wheels|images-core|pack-core)$/,
    chain: ["snapshot"],
    after: [disk],
};
const STEPS = [programs, system, images, disk, snapshot];

export interface CoreProgress {
    steps: BuildStep[];
    /** Estimated, until the image is there. */
    seconds: number;
}

const usual = BUILD_SECONDS.first;
const sum = (stages: readonly string[]): number => stages.reduce((all, name) => all + usual[name]!, 0);

export const isCoreStage = ({ name }: RunningStage): boolean => STEPS.some(({ stages }) => stages.test(name));

/** With no stage of the core among `running`, the build has not begun. */
export function coreProgress(running: readonly RunningStage[], now = Date.now()): CoreProgress {
    const runningIn = (step: Step): RunningStage[] => running.filter(({ name }) => step.stages.test(name));
    const hasBegun = running.some(isCoreStage);
    function stateOf(step: Step): BuildStep["state"] {
        if (running.some(({ name }) => step.waitsFor?.test(name))) return "next";
        if (runningIn(step).length > 0) return "now";
        return !hasBegun || step.after.some(earlier => stateOf(earlier) !== "done") ? "next" : "done";
    }
    function secondsUntilDone(step: Step): number {
        if (stateOf(step) === "done") return 0;
        if (stateOf(step) === "next") return Math.max(0, ...step.after.map(secondsUntilDone)) + sum(step.chain);
        const lefts = runningIn(step)
            .filter(({ name }) => step.chain.includes(name))
            .map(
                stage =>
                    stageSecondsLeft(stage, now, usual[stage.name])! +
                    sum(step.chain.slice(step.chain.indexOf(stage.name) + 1)),
            );
        // the other stages are short, but 0 would say that they are overdue
        return lefts.length > 0 ? Math.max(...lefts) : 1;
    }
    const wordsOf = (step: Step): string => withCount(step.words, runningIn(step)[0]?.progress);
    return {
        steps: STEPS.map(step => ({ words: wordsOf(step), state: stateOf(step) })),
        seconds: Math.max(...STEPS.map(secondsUntilDone)),
    };
}
