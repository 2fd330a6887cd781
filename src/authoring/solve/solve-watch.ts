/** Solves lessons again while their author works on them. */
import pLimit, { type LimitFunction } from "p-limit";
import { DrydockError, isAbort } from "../../shared/errors";
import { formatProblems } from "../lint/lint";
import { followedPart, solvedPart } from "../passes/solved-part";
import type { Choice, ChosenLesson } from "./solve-choice";

export interface WatchOptions {
    /** How many lessons are solved at a time. */
    jobs: number;
    /** The prose counts too, because it is followed. */
    prose: boolean;
    /** Reads the lessons as they are now; rejects with a DrydockError if that is not possible. */
    read(): Promise<Choice>;
    solve(chosen: ChosenLesson, signal: AbortSignal): Promise<unknown>;
    say(text: string): void;
}

interface Attempt {
    /** What was solved; "" if it is to be solved again whatever it is then. */
    text: string;
    abort: AbortController;
    done: Promise<void>;
}

/** `look` begins to solve each lesson that has changed since it was called last, and gives up the attempt before it. */
export class SolveWatch {
    readonly #attempts = new Map<string, Attempt>();
    readonly #turn: LimitFunction;
    #looking: Promise<void> = Promise.resolve();

    constructor(private readonly options: WatchOptions) {
        this.#turn = pLimit(options.jobs);
    }

    /** Resolves when everything that has to be solved has begun, or waits for its turn. */
    look(): Promise<void> {
        this.#looking = this.#looking.then(() => this.#look());
        return this.#looking;
    }

    /** Resolves when nothing is being solved. */
    async idle(): Promise<void> {
        await this.#looking;
        await Promise.all([...this.#attempts.values()].map(({ done }) => done));
    }

    async close(): Promise<void> {
        for (const { abort } of this.#attempts.values()) abort.abort();
        await this.idle();
    }

    async #look(): Promise<void> {
        const { read, say, prose } = this.options;
        let choice: Choice;
        try {
            choice = await read();
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            return say(`\n${thrown.message} ${thrown.advice}\n`);
        }
        const wrong = choice.problems.filter(({ note }) => !note);
        if (wrong.length > 0) say(`\n${formatProblems(wrong)}\n`);
        for (const id of choice.unreadable) {
            const before = this.#attempts.get(id);
            before?.abort.abort();
            if (before) before.text = "";
            say(`${id} waits until its mistakes are corrected.\n`);
        }
        for (const chosen of choice.lessons) {
            const text = solvedPart(chosen.lesson) + (prose ? followedPart(chosen.lesson) : "");
            const before = this.#attempts.get(chosen.lesson.id);
            if (before?.text === text) continue;
            before?.abort.abort();
            this.#begin(chosen, text, before?.done);
        }
    }

    #begin(chosen: ChosenLesson, text: string, before: Promise<void> = Promise.resolve()): void {
        const abort = new AbortController();
        const done = before.then(() =>
            this.#turn(async () => {
                if (abort.signal.aborted) return;
                try {
                    await this.options.solve(chosen, abort.signal);
                } catch (thrown) {
                    if (abort.signal.aborted || isAbort(thrown)) return;
                    if (!(thrown instanceof DrydockError)) throw thrown;
                    this.options.say(`\n${chosen.lesson.id}: ${thrown.message} ${thrown.advice}\n`);
                }
            }),
        );
        this.#attempts.set(chosen.lesson.id, { text, abort, done });
    }
}
