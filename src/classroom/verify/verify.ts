/**
 * Decides for each step of a challenge that a student reports as passed. A step fails only if its checks ran and said no
 * in a replay that can be trusted; everything else that goes wrong is "not verified", with the reason.
 */
import { limited } from "../../shared/async/abort";
import { DrydockError, messageOf } from "../../shared/errors";
import type { Verdict, Verdicts } from "../grades/marks";
import { tidy } from "../grades/roster/names";
import type { HandedLesson } from "../hand-in/hand-in";
import { originOf } from "../hand-in/origin";
import { passesIn, type Recording } from "../hand-in/recording";
import type { Lesson } from "../../course/format/lesson";
import type { StoredProgress } from "../../shared/storage/stores";
import { fromTranscript } from "./from-transcript";
import { PATIENT, QUICK, replay, type Outcome, type Pace } from "./replay";
import type { ReplayVm } from "./replay-vm";

export interface Work {
    handed: HandedLesson;
    progress: StoredProgress;
    /** Of the browser that saved the hand-in. */
    seed: string;
    /** The instructor's copy of the lesson. */
    withSeed: (seed: string) => Lesson;
}

export interface VerifyOptions {
    openVm: (lesson: Lesson, signal: AbortSignal) => Promise<ReplayVm>;
    /** For all replays of this work together. */
    milliseconds: number;
}

/** Never rejects. */
export async function verify(work: Work, { openVm, milliseconds }: VerifyOptions): Promise<Verdicts> {
    const claimed = Object.keys(work.progress.passed);
    const verdicts = new Map<string, Verdict>();
    const late = () =>
        new DrydockError(
            "verify.timeout",
            `The replay did not finish within ${milliseconds / 60_000} minutes.`,
            "Raise --time-limit, or review it by hand.",
        );
    const verification = new Verification(work, openVm, verdicts);
    let fault: string | undefined;
    try {
        await limited(signal => verification.run(claimed, signal), { milliseconds, late });
    } catch (thrown) {
        fault = sentence(thrown);
    }
    await verification.closed;
    return Object.fromEntries(
        claimed.map(step => [step, verdicts.get(step) ?? notVerified(fault ?? "It was not reached.")]),
    );
}

const sentence = (thrown: unknown): string =>
    thrown instanceof DrydockError ? `${thrown.message} ${thrown.advice}` : messageOf(thrown);

const notVerified = (why: string): Verdict => ({ status: "not-verified", why: tidy(why) });
const failed = (why: string): Verdict => ({ status: "failed", why: tidy(why) });

class Verification {
    /** Resolves when no VM runs any more. */
    closed: Promise<unknown> = Promise.resolve();
    readonly #lessons = new Map<string, Lesson>();

    constructor(
        private readonly work: Work,
        private readonly openVm: VerifyOptions["openVm"],
        private readonly verdicts: Map<string, Verdict>,
    ) {}

    async run(claimed: readonly string[], signal: AbortSignal): Promise<void> {
        const { handed, progress, seed: own } = this.work;
        const has = (recording: Recording, step: string) => passesIn(recording).some(pass => pass.step === step);
        const recordings = handed.recordings.filter(({ version }) => version === progress.version).toReversed();
        // a replay is quick at first; what fails there gets the student's own pauses in another VM before it counts
        const failures = new Map<string, Verdict>();
        for (const pace of [QUICK, PATIENT])
            for (const recording of recordings) {
                const steps = claimed.filter(step => !this.verdicts.has(step) && has(recording, step));
                for (const [step, outcome] of await this.#replay(recording, steps, pace, signal)) {
                    const verdict = verdictOf(outcome, this.#doubt(recording));
                    if (verdict.status === "verified") this.verdicts.set(step, verdict);
                    else if (pace === PATIENT && failures.get(step)?.status !== "not-verified")
                        failures.set(step, verdict);
                }
            }
        for (const [step, verdict] of failures) if (!this.verdicts.has(step)) this.verdicts.set(step, verdict);

        const unrecorded = claimed.filter(step => !this.verdicts.has(step));
        const seedOf = (step: string) => originOf(progress.passed[step]!, own);
        for (const seed of new Set(unrecorded.map(seedOf))) {
            const steps = unrecorded.filter(step => seedOf(step) === seed);
            const recording = fromTranscript(handed, this.#withSeed(seed), progress, { seed, steps });
            for (const [step, outcome] of await this.#replay(recording, steps, QUICK, signal))
                this.verdicts.set(step, this.#withoutRecording(step, outcome));
        }
    }

    readonly #withSeed = (seed: string): Lesson => {
        if (!this.#lessons.has(seed)) this.#lessons.set(seed, this.work.withSeed(seed));
        return this.#lessons.get(seed)!;
    };

    /** An outcome for each step. Rejects only when the time is up, or if the lesson cannot be read. */
    async #replay(
        recording: Recording,
        steps: readonly string[],
        pace: Pace,
        signal: AbortSignal,
    ): Promise<Map<string, Outcome>> {
        const outcomes = new Map<string, Outcome>();
        if (steps.length === 0) return outcomes;
        const lesson = this.#withSeed(recording.seed);
        const inVm = async () => {
            const vm = await this.openVm(lesson, signal);
            try {
                await replay(vm, { recording, withSeed: this.#withSeed, steps, pace, outcomes });
            } finally {
                await vm.close();
            }
        };
        const done = inVm().catch((thrown: unknown) => {
            for (const step of steps)
                if (outcomes.get(step)?.kind === "passed") this.verdicts.set(step, { status: "verified" });
                else outcomes.set(step, { kind: "error", message: sentence(thrown) });
        });
        this.closed = done;
        await done;
        signal.throwIfAborted();
        return outcomes;
    }

    /** Why a failure in this recording's replay would prove nothing. */
    #doubt(recording: Recording): string | undefined {
        if (recording.incomplete) return "The recording lacks part of what the student did.";
        // the Docker Hub in the page outlives a restart of the VM
        const isPush = (command: string) => /\bdocker\b.{0,200}[ -]push\b/.test(command);
        const end = recording.events.at(-1)?.at ?? 0;
        const recorded = recording.events.filter(event => event.kind === "command" && isPush(event.text)).length;
        const typed = this.work.handed.transcript.filter(
            entry => entry.kind === "command" && entry.code === 0 && entry.at <= end && isPush(entry.command),
        ).length;
        return typed > recorded ? "The student pushed an image from an earlier VM, which is not replayed." : undefined;
    }

    #withoutRecording(step: string, outcome: Outcome): Verdict {
        if (outcome.kind !== "failed") return verdictOf(outcome, undefined);
        const { transcript } = this.work.handed;
        if (transcript.some(entry => entry.kind === "check" && entry.step === step && entry.passed))
            return verdictOf(outcome, "The hand-in has no recording of this step, only its transcript.");
        return failed(
            `Neither a recording nor the transcript shows this step passing, and the submitted work does not pass: ${outcome.message}`,
        );
    }
}

function verdictOf(outcome: Outcome, doubt: string | undefined): Verdict {
    if (outcome.kind === "passed") return { status: "verified" };
    if (outcome.kind === "error") return notVerified(outcome.message);
    const unsure = doubt ?? outcome.diverged;
    // the visible checks have passed, as they did for the student, so the replay has reached their result
    if (outcome.hidden) return failed(`A hidden check fails: ${outcome.message} ${unsure ?? ""}`);
    return unsure === undefined
        ? failed(`The replayed work does not pass: ${outcome.message}`)
        : notVerified(`${unsure} The check then said: ${outcome.message}`);
}
