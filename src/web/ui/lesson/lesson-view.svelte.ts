import { textsOf } from "../../../course/checks/outcome";
import { verdicts } from "../../../course/checks/runner/verdicts";
import { isMisprediction } from "../../../course/runner/answers/predictions";
import type { Engine, LessonState, StepState } from "../../../course/runner/runner";
import { LESSON_SCENE, type Scenes, type SceneState } from "../../../course/runner/lesson-setups";
import type { Lesson, Step } from "../../../course/format/lesson";
import { isExamLesson } from "../../../course/format/lesson-address";
import type { Translator } from "../../../course/format/translation/translation";
import { profileStorage } from "../../../shared/browser/profile";
import { KeptValues } from "../../../shared/storage/saved-values";
import { list, msg, sentences } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import { isEngineStarting } from "../common/engine-start";
import { explain } from "../common/explain";
import { giveWay } from "../common/give-way";
import type { Notices } from "../common/notices.svelte";
import { reached } from "../common/reached";
import { Watched } from "../common/watched.svelte";
import type { Sandbox } from "../sandbox";
import { lessonTranslations } from "../translation/lesson-translations.svelte";
import { LessonTimer } from "./timer/lesson-timer.svelte";

/** "failed" is an open step whose last attempt failed by more than a wrong prediction. */
export type StepMark = "locked" | "open" | "failed" | "checking" | "passed";

/** What a requested check is waiting for. */
export type PendingCheck = "files" | "engine" | "background";

export function markOf(state: StepState): StepMark {
    if (
        state.kind === "open" &&
        state.results.some(
            ({ result }) => (result.status === "fail" && !isMisprediction(result)) || result.status === "error",
        )
    )
        return "failed";
    return state.kind;
}

/** The lesson in progress, as shown in the lesson pane, the header and the goal line on phones. */
export class LessonView {
    /** Only in a timed lesson, and not in a class's exam, which has the server's clock. */
    readonly timer: LessonTimer | undefined;
    readonly #state: Watched<LessonState>;
    readonly #source = $derived(this.state.lesson);
    readonly #shown = $derived(lessonTranslations.shown(this.#source));
    readonly #texts = $derived(lessonTranslations.textsOf(this.#source));
    readonly #scenes: Watched<ReadonlyMap<string, SceneState>>;
    /** The unfolded step. A step that passes stays open until the student moves on. */
    #open = $state("");
    #announcement = $state("");
    /** Steps whose check was requested but has not begun. */
    #pending = $state.raw<ReadonlyMap<string, PendingCheck>>(new Map());
    /** Answers being typed, by question id: a check must see them, although the field has not been left. */
    readonly #drafts = new Map<string, string>();

    constructor(
        private readonly engine: Engine,
        private readonly scenes: Scenes,
        private readonly sandbox: Sandbox,
        private readonly notices: Notices,
        /** Saves edits, so that they reach the guest before the check. */
        private readonly saveAll: () => Promise<void>,
    ) {
        this.#state = new Watched(engine);
        this.#scenes = new Watched(scenes);
        this.#open = engine.state.current;
        if (this.lesson.timed && !isExamLesson(this.lesson.id))
            this.timer = new LessonTimer(
                () => this.state,
                new KeptValues(profileStorage, error => explain(notices, error)),
            );
        // a step may pass by itself
        const passed = () => this.lesson.steps.filter(({ id }) => engine.state.steps[id]?.kind === "passed");
        let before = passed();
        engine.subscribe(() => {
            const now = passed();
            const titles = now.filter(({ id }) => !before.some(step => step.id === id)).map(({ title }) => title);
            if (titles.length > 0) this.#announcement = t("Passed: {title}", { title: list(titles, "commas") });
            before = now;
        });
    }

    get state(): LessonState {
        return this.#state.state;
    }

    /** In the reader's language. `state.lesson` is its source. */
    get lesson(): Lesson {
        return this.#shown;
    }

    /** Translates what the lesson shows beside its text: a check's feedback, or the title of its part. */
    get translate(): Translator {
        return this.#texts.translate;
    }

    /** undefined in the playground, which has no steps. */
    get current(): Step | undefined {
        return this.lesson.steps[this.currentIndex];
    }

    get currentIndex(): number {
        return Math.max(
            0,
            this.lesson.steps.findIndex(step => step.id === this.#open),
        );
    }

    get passed(): number {
        return this.lesson.steps.filter(step => this.step(step.id).kind === "passed").length;
    }

    /** Text for screen readers. */
    get announcement(): string {
        return this.#announcement;
    }

    step(id: string): StepState {
        return this.state.steps[id] ?? { kind: "open", results: [], attempts: 0 };
    }

    /** The scene of a step, or with LESSON_SCENE the lesson's. undefined: it has none. */
    scene(place: string): SceneState | undefined {
        return this.#scenes.state.get(place);
    }

    /** A scene that the step's checks wait for is not set yet. */
    waitsForScene(step: string): boolean {
        const states = [this.scene(LESSON_SCENE), this.scene(step)];
        const unset = states.some(state => state && state.kind !== "set" && state.kind !== "left");
        return unset || [...this.#scenes.state.values()].some(({ kind }) => kind === "setting");
    }

    setSceneAgain(place: string): void {
        this.scenes.again(place);
    }

    goOnWithoutScene(place: string): void {
        this.scenes.goOn(place);
    }

    /** The steps that the student can do now on the way to a closed one, in the lesson's order. */
    openBefore(id: string): Step[] {
        const open = new Set<string>();
        const visit = (step: string): void => {
            const state = this.step(step);
            if (state.kind === "locked") for (const need of state.waitsFor) visit(need);
            else open.add(step);
        };
        visit(id);
        return this.lesson.steps.filter(step => open.has(step.id));
    }

    /** What the step's check is waiting for; undefined if none is requested, or it has begun. */
    pending(step: string): PendingCheck | undefined {
        return this.#pending.get(step);
    }

    async check(step: Step): Promise<void> {
        for (const [question, text] of this.#drafts) this.answer(question, text);
        if (this.#pending.has(step.id)) return;
        this.#announcement = t("Checking: {title}", { title: step.title });
        try {
            this.#waitFor(step.id, "files");
            await this.saveAll();
            if (isEngineStarting(this.sandbox.state)) {
                this.#waitFor(step.id, "engine");
                this.#announcement = t("Waiting for the Docker engine to start");
                await reached(this.sandbox, state => !isEngineStarting(state));
            }
            if (this.sandbox.warmUp.state === "running") {
                this.#waitFor(step.id, "background");
                this.#announcement = t("Waiting for background work to stop");
            }
            await giveWay(this.sandbox);
            this.#waitFor(step.id, undefined);
            const state = await this.engine.check(step.id);
            this.#announcement = announcementOf(step, state);
        } catch (thrown) {
            explain(this.notices, thrown);
        } finally {
            this.#waitFor(step.id, undefined);
        }
    }

    #waitFor(step: string, what: PendingCheck | undefined): void {
        const pending = new Map(this.#pending);
        if (what) pending.set(step, what);
        else pending.delete(step);
        this.#pending = pending;
    }

    takeRun(passed: readonly string[]): void {
        this.engine.takeRun(passed);
    }

    choose(step: string): void {
        this.#open = step;
        this.engine.choose(step);
    }

    showHint(step: string): void {
        this.engine.showHint(step);
    }

    showSolution(step: string, how?: "applied"): void {
        this.engine.showSolution(step, how);
    }

    answerTo(question: string): string {
        return this.state.answers[question] ?? "";
    }

    answer(question: string, text: string): void {
        this.#drafts.delete(question);
        this.engine.answer(question, text);
    }

    draft(question: string, text: string): void {
        this.#drafts.set(question, text);
    }

    /** `quietly`: something else says so. */
    async reset({ quietly = false } = {}): Promise<void> {
        try {
            await this.engine.reset();
            this.timer?.reset();
            this.#drafts.clear();
            this.#open = this.engine.state.current;
            if (!quietly) this.notices.say(t("Your progress in this lesson is reset. Your files are unchanged."));
        } catch (thrown) {
            explain(this.notices, thrown);
        }
    }
}

function announcementOf(step: Step, state: StepState): string {
    if (state.kind === "passed") return t("Passed: {title}", { title: step.title });
    if (state.kind !== "open") return "";
    const wrong = verdicts(state.results).flatMap(({ result }) =>
        result.status === "pass" ? [] : [textsOf(result).message],
    );
    return translate(sentences(msg("Not passed yet: {title}.", { title: step.title }), ...wrong));
}
