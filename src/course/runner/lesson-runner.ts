/** The engine of one lesson: steps, attempts, hints, points, progress. */
import { storedAnswer } from "../../shared/domain/choice-ids";
import { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { Store } from "../../shared/state/store";
import type { CommandRecord, ExpectationResult } from "../checks/check";
import type { RunningCheck } from "../checks/runner/run";
import type { Lesson, Step } from "../format/lesson";
import { AnswerJudge } from "./answers/answer-judge";
import { newGuesses } from "./answers/guesses";
import { withPredictions } from "./answers/predictions";
import { AskedChecks, type AskedCheck } from "./asked-checks";
import { beganAt, StepRecord } from "./attempt";
import { AutoCheck } from "./auto-check";
import { checkInTime } from "./check-in-time";
import type { ProgressStore, StoredProgress } from "../../shared/storage/stores";
import { msg } from "../../shared/i18n/message";
import type { CheckStep, EngineMemory, Gap, LessonState, LiveEngine, Observed, StepState } from "./runner";
import { lessonState, waitsFor } from "./lesson-state";
import { loadProgress, noProgress, ProgressSaver, readProgress, type LoadedProgress } from "./progress/progress";
import { lastChange, RestoredWork, stateChecks } from "./restored-work";
import { carriedOver, helpCounts, withHelp } from "./scoring/help";

/** Enough for any lesson; a loop in a terminal must not fill the memory. */
const COMMANDS_KEPT = 1_000;

export interface EngineOptions {
    lesson: Lesson;
    progress: ProgressStore;
    check: CheckStep;
    /** Whether the step's checks may run: not before its scene is set. */
    mayCheck?: (stepId: string) => boolean;
    /** Called for each command that ends in a terminal while the lesson is open. */
    onCommand?: (record: CommandRecord) => void;
    /**
     * Progress could not be read or saved; the lesson continues. May also be called before `createEngine` has resolved.
     */
    onProblem?: (error: DrydockError) => void;
    /** Milliseconds since 1970. */
    now?: () => number;
}

/** Loads the lesson's progress and starts. Resolves even if the progress cannot be read; `onProblem` reports it. */
export async function createEngine(options: EngineOptions): Promise<LiveEngine> {
    const loaded = await loadProgress(options.progress, options.lesson);
    for (const problem of loaded.problems) options.onProblem?.(problem);
    return new LessonEngine(options, loaded);
}

class LessonEngine implements LiveEngine {
    #lesson: Lesson;
    readonly #check: CheckStep;
    readonly #mayCheck: (stepId: string) => boolean;
    readonly #now: () => number;
    readonly #onCommand: EngineOptions["onCommand"];
    readonly #saver: ProgressSaver;
    readonly #auto = new AutoCheck(signal => this.#look(signal));
    readonly #asked = new AskedChecks<StepState>();
    readonly #judge = new AnswerJudge({
        onWrong: (step, question, guesses) => {
            const added = newGuesses(question, guesses, this.#progress.help?.[step]?.wrong[question.id] ?? []);
            this.#keep(withHelp(this.#progress, step, { wrong: { [question.id]: added } }));
        },
        onExplained: () => this.#publish(),
    });
    readonly #store: Store<LessonState>;
    #records = new Map<string, StepRecord>();
    #commands: CommandRecord[] = [];
    readonly #restored = new RestoredWork();
    /** Passed steps whose answers have changed since their results. */
    readonly #reanswered = new Set<StepRecord>();
    #progress: StoredProgress;
    #chosen: string | undefined;
    #disposed = false;
    /** Counts commands, saved files and answers: a running check does not know those that came after its start. */
    #changes = 0;

    constructor(options: EngineOptions, { progress, unread }: LoadedProgress) {
        this.#lesson = options.lesson;
        this.#check = options.check;
        this.#mayCheck = options.mayCheck ?? (() => true);
        this.#now = options.now ?? Date.now;
        this.#onCommand = options.onCommand;
        this.#saver = new ProgressSaver(options.progress, options.onProblem ?? (() => undefined), unread);
        this.#progress = progress;
        this.#readRecords();
        this.#store = new Store(this.#compose());
    }

    get state(): LessonState {
        return this.#store.state;
    }

    subscribe(listener: (state: LessonState) => void): () => void {
        return this.#store.subscribe(listener);
    }

    async check(stepId: string, signal?: AbortSignal): Promise<StepState> {
        const record = this.#record(stepId);
        signal?.throwIfAborted();
        if (this.#disposed)
            throw new DrydockError("engine.closed", msg("The lesson has been closed."), msg("Open it again."));
        if (waitsFor(record.step, this.#records).length > 0 && record.passedAt === undefined)
            return this.#stateOf(record);
        if (!this.#mayCheck(stepId)) throw sceneNotSet();
        this.#judgeAnswers(record.step, { counts: helpCounts(this.#progress, stepId), checked: true });
        return this.#asked.join(stepId, this.#changes, asked => this.#ask(record, asked), signal);
    }

    commandEnded(record: CommandRecord): void {
        this.#commands = [...this.#commands, record].slice(-COMMANDS_KEPT);
        const { current, lost } = this.#store.state;
        const step = this.#records.get(current)?.step;
        if ((step && this.#judge.ran(step, [record])) || lost.length > 0) this.#publish();
        this.#changes++;
        this.#auto.request({ followUps: true });
        this.#onCommand?.(record);
    }

    inMachine(since: number, gaps: readonly Gap[] = []): void {
        if (this.#restored.inMachine(since, gaps)) this.#publish();
    }

    get memory(): EngineMemory {
        return { progress: this.#progress, commands: this.#commands };
    }

    recall({ progress, commands }: Partial<EngineMemory>): void {
        if (commands) this.#commands = [...commands];
        const read = progress && readProgress(progress, this.#lesson);
        // a checkpoint from another version of the lesson says nothing about this one
        if (read?.savedIn === this.#lesson.version) {
            this.rest();
            this.#reanswered.clear();
            this.#chosen = undefined;
            this.#restart(read.progress);
            this.#saver.save(this.#progress);
        }
        this.#publish();
    }

    checkSoon(): void {
        this.#changes++;
        this.#auto.request({ followUps: false });
    }

    takeRun(passed: readonly string[]): void {
        const pass = { at: this.#now(), attempts: 1 };
        this.#progress = { ...this.#progress, passed: Object.fromEntries(passed.map(id => [id, pass])) };
        this.#readRecords();
        this.#keep({});
    }

    choose(stepId: string): void {
        this.#chosen = this.#record(stepId).step.id;
        this.#publish();
    }

    showHint(stepId: string): void {
        const { step } = this.#record(stepId);
        const shown = this.#progress.hintsShown[stepId] ?? 0;
        if (shown >= step.hints.length) return;
        this.#keep({
            ...withHelp(this.#progress, stepId, helpCounts(this.#progress, stepId) ? { hints: shown + 1 } : {}),
            hintsShown: { ...this.#progress.hintsShown, [stepId]: shown + 1 },
        });
    }

    showSolution(stepId: string, how: "shown" | "applied" = "shown"): void {
        this.#record(stepId);
        if (this.#lesson.challenge) return;
        this.#keep({
            ...withHelp(this.#progress, stepId, helpCounts(this.#progress, stepId) ? { solution: how } : {}),
            solutionShown: { ...this.#progress.solutionShown, [stepId]: true },
        });
    }

    #judgeAnswers(step: Step, options?: Parameters<AnswerJudge["judge"]>[3]): void {
        for (const question of step.questions) {
            const text = this.#progress.answers[question.id];
            if (text !== undefined) this.#judge.judge(step, question, text, options);
        }
    }

    answer(questionId: string, given: string): void {
        const step = this.#lesson.steps.find(one => one.questions.some(question => question.id === questionId));
        if (!step)
            throw new DrydockError(
                "engine.unknown-question",
                msg('This lesson has no question "{question}".', { question: questionId }),
                msg("Reload the page."),
            );
        const question = step.questions.find(({ id }) => id === questionId)!;
        const text = storedAnswer(question, given);
        if (this.#progress.answers[questionId] === text) return;
        const record = this.#record(step.id);
        if (record.passedAt !== undefined && record.results.length > 0) this.#reanswered.add(record);
        const counts = helpCounts(this.#progress, step.id);
        const { answers, predictions } = this.#progress;
        const isFirst = counts && this.#judge.isPrediction(question, text, this.#progress);
        this.#keep({
            answers: { ...answers, [questionId]: text },
            ...(isFirst && { predictions: { ...predictions, [questionId]: text } }),
        });
        this.#judge.judge(step, question, text, { counts });
        this.checkSoon();
    }

    noteScene(place: string): void {
        if (this.#progress.scenes?.[place]) return;
        this.#keep({ scenes: { ...this.#progress.scenes, [place]: true } });
    }

    async holdChecks(): Promise<Stop> {
        const release = this.#auto.hold();
        await this.#asked.settled();
        return release;
    }

    async idle(): Promise<void> {
        await this.#judge.idle();
        await this.#saver.idle();
    }

    async reset(): Promise<void> {
        this.rest();
        this.#commands = [];
        this.#reanswered.clear();
        this.#chosen = undefined;
        this.#restart(noProgress(this.#lesson));
        this.#publish();
        const { earlier, help, predictions } = this.#progress;
        if (!earlier && !help && !predictions) return this.#saver.clear(this.#lesson.id);
        this.#saver.save(this.#progress);
        await this.#saver.idle();
    }

    /** The record of help and the results of other versions outlive a reset and a return to a checkpoint. */
    #restart(progress: StoredProgress): void {
        const { earlier } = this.#progress;
        this.#progress = { ...progress, ...carriedOver(this.#progress, progress), ...(earlier && { earlier }) };
        this.#judge.clear();
        this.#readRecords();
    }

    revise(lesson: Lesson): void {
        this.rest();
        const before = this.#records;
        if (lesson.version !== this.#lesson.version) this.#progress = readProgress(this.#progress, lesson).progress;
        this.#lesson = lesson;
        this.#readRecords();
        // who has pressed Check before goes on seeing what is missing
        for (const [id, record] of this.#records)
            record.attempts = Math.max(record.attempts, before.get(id)?.attempts ?? 0);
        if (this.#chosen !== undefined && !this.#records.has(this.#chosen)) this.#chosen = undefined;
        this.#publish();
        this.checkSoon();
    }

    get observed(): Observed {
        return this.#observedIn(this.#record(this.#store.state.current).step);
    }

    #observedIn(step: Step): Observed {
        return {
            commands: this.#commands,
            answers: new Map(Object.entries(this.#progress.answers)),
            began: beganAt(step, [...this.#records.values()]),
        };
    }

    dispose(): void {
        this.#disposed = true;
        this.rest();
    }

    rest(): void {
        this.#auto.stop();
        this.#asked.abort();
    }

    async #ask(record: StepRecord, asked: AskedCheck): Promise<StepState> {
        const release = this.#auto.hold();
        const onStart = (running?: RunningCheck): void => {
            record.running = running;
            this.#publish();
        };
        record.checking = true;
        onStart();
        try {
            await Promise.resolve(); // lets the caller finish what it changes in the same turn
            let began: number, seen: number, results: ExpectationResult[];
            do {
                [began, seen] = [this.#now(), this.#changes];
                results = await this.#checkStep(record.step, asked.signal, { stopAtFailure: false, onStart });
            } while (asked.wanted > seen); // somebody has changed something since, and asked again
            record.checking = false;
            this.#take(record, results, true, began);
            return this.#stateOf(record);
        } finally {
            record.checking = false;
            this.#publish();
            release();
        }
    }

    /**
     * The look at the open steps in the background, which changes nothing in the guest. True while an open step has not
     * passed.
     */
    async #look(signal: AbortSignal): Promise<boolean> {
        if (this.#lesson.project) return false;
        await this.#findRestoredWork(signal);
        for (const record of this.#records.values()) {
            if (record.passedAt !== undefined || waitsFor(record.step, this.#records).length > 0) continue;
            if (!this.#mayCheck(record.step.id)) continue;
            // until the student asks, only passing counts, so the first failure ends the look and spares the guest
            const stopAtFailure = record.attempts === 0 && record.step.mode === "level";
            const began = this.#now();
            const results = await this.#checkStep(record.step, signal, { stopAtFailure, readsOnly: true });
            if (results.some(result => result.result.status === "error")) continue;
            this.#take(record, results, false, began);
        }
        await this.#judgeNewAnswers(signal);
        return [...this.#records.values()].some(record => record.passedAt === undefined);
    }

    async #findRestoredWork(signal: AbortSignal): Promise<void> {
        for (const step of this.#lesson.steps) {
            const gap = this.#restored.doubt(step, this.#progress);
            if (!gap) continue;
            const options = { stopAtFailure: true, readsOnly: true };
            const results = await this.#checkStep({ ...step, expect: stateChecks(step) }, signal, options);
            if (results.some(({ result }) => result.status === "error")) return; // until the machine is there
            if (results.every(({ result }) => result.status === "pass")) {
                // stored, because later steps may remove what these checks look for
                const { passed } = this.#progress;
                this.#keep({ passed: { ...passed, [step.id]: { ...passed[step.id]!, workedAt: gap.from } } });
            } else {
                this.#restored.lacks(step);
                this.#publish();
            }
        }
    }

    /** A step that has passed stays passed, but beside a new answer there must be no word about the old one. */
    async #judgeNewAnswers(signal: AbortSignal): Promise<void> {
        for (const record of this.#reanswered) {
            const { step } = record;
            const places = step.expect.flatMap(({ kind }, index) => (kind === "answer" ? [index] : []));
            const expectations = places.map(index => step.expect[index]!);
            const results = await this.#checkStep({ ...step, expect: expectations }, signal, { stopAtFailure: false });
            if (results.some(({ result }) => result.status === "error")) continue; // until the machine is there
            this.#reanswered.delete(record);
            record.correct(new Map(places.map((index, at) => [index, results[at]!])));
            this.#publish();
        }
    }

    async #checkStep(
        step: Step,
        signal: AbortSignal,
        options: Omit<Parameters<CheckStep>[2], "signal">,
    ): Promise<ExpectationResult[]> {
        const results = await checkInTime(this.#check, step, this.#observedIn(step), { signal, ...options });
        return withPredictions(step, results);
    }

    #take(record: StepRecord, results: ExpectationResult[], asked: boolean, began: number): void {
        const now = this.#now();
        const { id } = record.step;
        if (record.take(results, asked, now, began)) {
            if (this.#chosen === id) this.#chosen = undefined;
            const workedAt = lastChange(record.step, this.#commands);
            const passed = { at: now, attempts: record.attempts, ...(workedAt !== undefined && { workedAt }) };
            this.#keep({ passed: { ...this.#progress.passed, [id]: passed } });
        } else {
            this.#publish();
        }
    }

    #readRecords(): void {
        this.#records = new Map(
            this.#lesson.steps.map(step => {
                const record = new StepRecord(step);
                const passed = this.#progress.passed[step.id];
                if (passed) [record.passedAt, record.attempts] = [passed.at, passed.attempts];
                return [step.id, record];
            }),
        );
        for (const step of this.#lesson.steps) this.#judgeAnswers(step);
    }

    #record(stepId: string): StepRecord {
        const record = this.#records.get(stepId);
        if (!record)
            throw new DrydockError(
                "engine.unknown-step",
                msg('The lesson "{lesson}" has no step "{step}".', { lesson: this.#lesson.id, step: stepId }),
                msg("Reload the page."),
            );
        return record;
    }

    #stateOf(record: StepRecord): StepState {
        return record.state(waitsFor(record.step, this.#records));
    }

    /** Changes the progress, publishes it and saves it. */
    #keep(change: Partial<StoredProgress>): void {
        this.#progress = { ...this.#progress, ...change };
        this.#publish();
        this.#saver.save(this.#progress);
    }

    #publish(): void {
        if (!this.#disposed) this.#store.set(this.#compose());
    }

    #compose(): LessonState {
        return lessonState({
            lesson: this.#lesson,
            progress: this.#progress,
            records: this.#records,
            chosen: this.#chosen,
            explanations: this.#judge.explanations(this.#progress.answers),
            lost: step => this.#restored.lost(step, this.#lesson, this.#progress, this.#commands),
        });
    }
}

const sceneNotSet = () =>
    new DrydockError(
        "engine.scene-not-set",
        msg("Setup for this step has not finished, so there is nothing to check."),
        msg("Check again when setup has finished."),
    );
