/** Translated alternatives of typed answers. Those of every language count, so a mark does not depend on the reader's language. */
import type { Lesson } from "../lesson";

/** By `answerKey`. */
export type Alternatives = Record<string, string[]>;

/** The fields of an `answer` check that say which typed answers are right. */
export interface TypedAnswer {
    question: string;
    accept?: string[] | undefined;
    matches?: string | undefined;
}

export const answerContext = (question: string): string => `right answers to the question "${question}"`;

/** What a translator sees. Alternatives are tied to it, as a paragraph's translation is to its source. */
export const answerSource = ({ accept = [], matches }: TypedAnswer): string =>
    [...accept, ...(matches === undefined ? [] : [`/${matches}/`])].join(" | ");

export const answerKey = (context: string, source: string): string => `${context}: ${source}`;

export const withAlternatives = (lesson: Lesson, alternatives: Alternatives): Lesson => ({
    ...lesson,
    steps: lesson.steps.map(step => ({
        ...step,
        expect: step.expect.map(check => {
            const spec = check.spec as TypedAnswer;
            const isTyped = (): boolean =>
                step.questions.some(({ id, choices }) => id === spec.question && choices.length === 0);
            const more =
                check.kind === "answer" &&
                isTyped() &&
                alternatives[answerKey(answerContext(spec.question), answerSource(spec))];
            return more ? { ...check, spec: { ...spec, accept: [...(spec.accept ?? []), ...more] } } : check;
        }),
    })),
});
