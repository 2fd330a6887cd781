/** A lesson's questions as the review asks them: only those that stand alone, judged by the lesson's own checks. */
import { textsOf } from "../checks/outcome";
import { msg, type Translatable } from "../../shared/i18n/message";
import { joinChoices } from "../../shared/domain/several-choices";
import type { VersionProgress } from "../../shared/storage/stores";
import type { AnswerSpec } from "../checks/kinds/answer/answer";
import type { Lesson, Question, Step } from "../format/lesson";
import { isExamLesson } from "../format/lesson-address";
import { refusalOf } from "../runner/answers/guesses";
import { isSelfContained, standsAlone } from "./stands-alone";

export interface ReviewQuestion {
    lesson: Pick<Lesson, "id" | "title" | "language" | "translations">;
    step: Step;
    /** In its wording for the review. */
    question: Question;
    /** A right answer to show: one text, or all the choices to select. */
    answer: string[];
    explanation: string | undefined;
    /** The student guessed or predicted it wrongly during the lesson. */
    missedInLesson: boolean;
}

/** What a lesson's progress says about the first answers. */
export type FirstAnswers = Pick<VersionProgress, "help" | "predictions">;

/** `retry`: the text is not an answer yet, such as a number in the wrong unit. */
export type Verdict = { outcome: "passed" | "failed" } | { retry: Translatable };

/** In the lesson's order. None for graded work, whose answers must not be shown. */
export async function reviewQuestions(lesson: Lesson, first: FirstAnswers = {}): Promise<ReviewQuestion[]> {
    const { id, title, language, translations } = lesson;
    if (lesson.challenge || lesson.timed || lesson.drill || isExamLesson(id)) return [];
    const found: ReviewQuestion[] = [];
    for (const step of lesson.steps)
        for (const question of step.questions) {
            if (!(question.review ?? standsAlone(question, step, language))) continue;
            const answer = await rightAnswer(step, question);
            if (!answer) continue;
            const wording = typeof question.review === "object" ? question.review : {};
            found.push({
                lesson: { id, title, language, ...(translations && { translations }) },
                step,
                question: { ...question, ask: wording.ask ?? question.ask },
                answer,
                explanation: wording.explain ?? lessonExplanation(step, question),
                missedInLesson: await wasMissed(step, question, first),
            });
        }
    return found;
}

export async function judge({ step, question }: ReviewQuestion, text: string): Promise<Verdict> {
    const refusal = await refusalOf(step, question.id, text);
    if (!refusal) return { outcome: "passed" };
    if (refusal.code === "answer.none")
        return { retry: question.choices.length > 0 ? msg("Select an answer first.") : msg("Type an answer first.") };
    return ["answer.wrong", "answer.incomplete"].includes(refusal.code)
        ? { outcome: "failed" }
        : { retry: textsOf(refusal).message };
}

const specsOf = (step: Step, { id }: Question): AnswerSpec[] =>
    step.expect.flatMap(({ kind, spec }) =>
        kind === "answer" && (spec as AnswerSpec).question === id ? [spec as AnswerSpec] : [],
    );

/** undefined: only a regular expression describes it, which is nothing to show. */
async function rightAnswer(step: Step, question: Question): Promise<string[] | undefined> {
    const candidates = specsOf(step, question).flatMap(({ all, accept = [], number, units }): string[][] => {
        if (all) return [all];
        if (question.choices.length > 0) return question.choices.map(choice => [choice]);
        const numbers = number === undefined ? [] : [`${number} ${units?.[0] ?? ""}`.trim()];
        return [...numbers, ...accept].map(text => [text]);
    });
    for (const answer of candidates) if (!(await refusalOf(step, question.id, joinChoices(answer)))) return answer;
    return undefined;
}

/** The lesson's sentence for a wrong answer often says where to look, which is of no use without the terminal. */
function lessonExplanation(step: Step, question: Question): string | undefined {
    const explain = specsOf(step, question).find(spec => spec.explain)?.explain;
    return explain !== undefined && isSelfContained(explain) ? explain : undefined;
}

async function wasMissed(step: Step, { id }: Question, { help, predictions }: FirstAnswers): Promise<boolean> {
    // an id such as "constructor" must not find what every object inherits
    const own = <T>(record: Record<string, T> | undefined, key: string): T | undefined =>
        record && Object.hasOwn(record, key) ? record[key] : undefined;
    if (own(own(help, step.id)?.wrong, id)?.length) return true;
    const predicted = own(predictions, id);
    return predicted !== undefined && (await refusalOf(step, id, predicted)) !== undefined;
}
