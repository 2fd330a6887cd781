/** Follows a student's answers: reports wrong guesses, and holds the explanations of wrong predictions. */
import { type Translatable } from "../../../shared/i18n/message";
import type { CommandRecord } from "../../checks/check";
import type { Question, Step } from "../../format/lesson";
import type { VersionProgress } from "../../../shared/storage/stores";
import { wrongGuesses } from "./guesses";
import { explainPrediction, hasRunProof } from "./predictions";

export interface JudgeListener {
    onWrong(step: string, question: Question, guesses: string[]): void;
    onExplained(): void;
}

export class AnswerJudge {
    /** By question id, with the answer that each is about. */
    readonly #explanations = new Map<string, { text: string; message: Translatable }>();
    /** Ids of the predictions whose outcome the student has seen. */
    readonly #settled = new Set<string>();
    #pending: Promise<void> = Promise.resolve();

    constructor(private readonly listener: JudgeListener) {}

    /** `counts`: the step has never passed. `checked`: the student has pressed Check. */
    judge(step: Step, question: Question, text: string, { counts = false, checked = false } = {}): void {
        if (checked) this.#settled.add(question.id);
        const work = async (): Promise<void> => {
            const guesses = counts ? await wrongGuesses(step, question, text, checked) : [];
            if (guesses.length > 0) this.listener.onWrong(step.id, question, guesses);
            const message = question.prediction && (await explainPrediction(step, question.id, text));
            if (!message) return;
            this.#explanations.set(question.id, { text, message });
            this.listener.onExplained();
        };
        // the step's check fails in the same way, and tells the student
        this.#pending = this.#pending.then(work).catch((thrown: unknown) => {
            console.warn(`Could not judge the answer to "${question.id}".`, thrown);
        });
    }

    /** `commands` have ended since the step began. Returns whether they settle a prediction. */
    ran(step: Step, commands: readonly CommandRecord[]): boolean {
        const settled = step.questions.filter(
            ({ id, prediction }) => prediction && !this.#settled.has(id) && hasRunProof(step, id, commands),
        );
        for (const { id } of settled) this.#settled.add(id);
        return settled.length > 0;
    }

    /** Whether `text` is the answer to store as the student's prediction. */
    isPrediction(
        { id, prediction, several }: Question,
        text: string,
        { answers, predictions }: VersionProgress,
    ): boolean {
        if (!prediction) return false;
        // an answer of several choices is made one mark at a time, until the student sees the outcome
        const growing = several && !this.#settled.has(id) && predictions?.[id] === answers[id];
        return growing || (!predictions?.[id] && text.trim() !== "");
    }

    /** The explanations that are due for these answers, by question id. */
    explanations(answers: Readonly<Record<string, string>>): Record<string, Translatable> {
        const due = [...this.#explanations].filter(([id, { text }]) => this.#settled.has(id) && answers[id] === text);
        return Object.fromEntries(due.map(([id, { message }]) => [id, message]));
    }

    clear(): void {
        this.#explanations.clear();
        this.#settled.clear();
    }

    /** Resolves when all answers so far are judged. */
    idle(): Promise<void> {
        return this.#pending;
    }
}
