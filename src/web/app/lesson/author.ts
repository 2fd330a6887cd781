/**
 * The page of `drydock preview`: shows what the author saves, in the running lesson, and tries checks for their command
 * line. Loaded only there.
 */
import { withChoiceIds } from "../../../course/format/parse/choices";
import { DrydockError, messageOf } from "../../../shared/errors";
import { english } from "../../../shared/i18n/translate";
import { Store } from "../../../shared/state/store";
import type { AuthorState, TryAnswer, TryRequest } from "../../../course/runner/author";
import type { Lesson, Problem, Step } from "../../../course/format/lesson";
import type { AuthorNews } from "../../ui/author/news";
import type { LoadedLesson } from "../courses/lessons";
import type { LessonInHand } from "./open-lesson";

export interface AuthorOptions {
    /** The lesson on show. */
    present(): LessonInHand;
    load(id: string): Promise<LoadedLesson>;
    /** Ends background work in the machine, as before a check. */
    giveWay(): Promise<void>;
    fetch?: typeof fetch;
}

export class Author {
    readonly news = new Store<AuthorNews>({ problems: [], reload: false, connected: true });
    #turn: Promise<void> = Promise.resolve();

    constructor(private readonly options: AuthorOptions) {}

    /** Follows the server until the page is closed. */
    follow(events: Pick<EventSource, "addEventListener">): void {
        events.addEventListener("open", () => {
            this.news.set({ ...this.news.state, connected: true });
            void this.saved();
        });
        events.addEventListener("error", () => this.news.set({ ...this.news.state, connected: false }));
        events.addEventListener("saved", () => void this.saved());
        events.addEventListener("try", event => void this.#answer(JSON.parse((event as MessageEvent<string>).data)));
    }

    /** The author has saved something. Resolves when the page shows it, or says what is wrong with it. */
    saved(): Promise<void> {
        this.#turn = this.#turn.then(() => this.#refresh());
        return this.#turn;
    }

    async #refresh(): Promise<void> {
        const { engine } = this.options.present();
        const before = engine.state.lesson;
        try {
            const answer = await this.#fetch(`/author/state?lesson=${encodeURIComponent(before.id)}`);
            const { problems, readable } = (await answer.json()) as AuthorState;
            let { reload } = this.news.state;
            if (readable) {
                const { lesson } = await this.options.load(before.id);
                const next = revised(before, lesson, problems);
                reload = next.reload;
                if (JSON.stringify(next.lesson) !== JSON.stringify(before)) engine.revise(next.lesson);
            }
            this.news.set({ problems, reload, connected: true });
        } catch (thrown) {
            console.warn("The saved lesson could not be shown.", thrown);
            this.news.set({ ...this.news.state, connected: false });
        }
    }

    async #answer(request: TryRequest): Promise<void> {
        let answer: TryAnswer;
        try {
            answer = await this.#try(request);
        } catch (thrown) {
            const advice = thrown instanceof DrydockError ? ` ${thrown.advice}` : "";
            answer = { problem: messageOf(thrown) + advice };
        }
        await this.#fetch(`/author/tried/${request.id}`, {
            method: "POST",
            headers: { "Content-Type": "application/json" },
            body: JSON.stringify(answer),
        });
    }

    async #try({ lesson: wanted, step: id, check, expect }: TryRequest): Promise<TryAnswer> {
        await this.saved(); // what was saved a moment ago counts
        const { engine, checker } = this.options.present();
        const { lesson, current } = engine.state;
        if (wanted !== undefined && wanted !== lesson.id)
            return {
                problem: `The preview shows "${lesson.id}", not "${wanted}". Open that lesson in its page first.`,
            };
        const questions = lesson.steps.flatMap(step => step.questions);
        let chosen = expect && withChoiceIds(expect, questions);
        if (!chosen) {
            const step = lesson.steps.find(one => one.id === (id ?? current));
            const ids = lesson.steps.map(one => one.id).join(", ");
            if (!step) return { problem: `The lesson has no step "${id}". Choose from: ${ids}.` };
            chosen = check === undefined ? step.expect : step.expect.slice(check - 1, check);
            if (chosen.length === 0)
                return {
                    problem: english(
                        'The step "{step}" has {count, plural, one {# check} other {# checks}}; there is no number {check}.',
                        { step: step.id, count: step.expect.length, check: String(check) },
                    ),
                };
        }
        await this.options.giveWay();
        return { tried: await checker.tryOut(chosen, engine.observed, new AbortController().signal) };
    }

    #fetch(path: string, init?: RequestInit): Promise<Response> {
        return (this.options.fetch ?? fetch)(path, init);
    }
}

/**
 * What the page can show of a saved lesson without a fresh start. Files and scenes are in the machine already, so they
 * stay until the page is reloaded. Checks with mistakes stay as they were: without them a step would pass too early.
 */
export function revised(
    before: Lesson,
    saved: Lesson,
    problems: readonly Problem[],
): { lesson: Lesson; /** Something waits for a reload. */ reload: boolean } {
    const broken = problems.some(({ file, note }) => !note && file.endsWith("checks.yaml"));
    const steps = saved.steps.map((step): Step => {
        const old = before.steps.find(({ id }) => id === step.id);
        const { prepare: _waits, ...rest } = step;
        return {
            ...rest,
            ...(old?.prepare && { prepare: old.prepare }),
            ...(broken && old && { expect: old.expect, questions: old.questions }),
        };
    });
    const { prepare: _waits, ...rest } = saved;
    const lesson = { ...rest, steps, start: before.start, ...(before.prepare && { prepare: before.prepare }) };
    const setUp = ({ start, prepare, steps: all }: Lesson) =>
        JSON.stringify([start, prepare, all.map(one => one.prepare)]);
    return { lesson, reload: setUp(before) !== setUp(saved) };
}
