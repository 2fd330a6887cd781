/** A wrong prediction is no mistake: it is explained once the student has seen what happens, and then they correct it. */
import { authored, msg, sentences, type Translatable } from "../../../shared/i18n/message";
import type { CheckResult, CommandRecord, ExpectationResult } from "../../checks/check";
import type { AnswerSpec } from "../../checks/kinds/answer/answer";
import { reworded, textsOf } from "../../checks/outcome";
import { parseFence } from "../../format/markdown/fences";
import type { Step } from "../../format/lesson";
import { markdownParser } from "../../format/markdown/markdown";
import { placeQuestions } from "../../format/markdown/placed-questions";
import { refusalOf } from "./guesses";

const MISPREDICTED = "answer.mispredicted";

export const isMisprediction = (result: CheckResult): boolean =>
    result.status === "fail" && result.code === MISPREDICTED;

/** undefined: `result` is not about a wrong prediction. */
function explanation(step: Step, question: string, result: CheckResult | undefined): Translatable | undefined {
    if (result?.status !== "fail" || !["answer.wrong", "answer.incomplete"].includes(result.code)) return undefined;
    if (!step.questions.some(({ id, prediction }) => id === question && prediction)) return undefined;
    const specs = step.expect.flatMap(({ kind, spec }) => (kind === "answer" ? [spec as AnswerSpec] : []));
    const { message, found } = textsOf(result);
    const isWrong = result.code === "answer.wrong";
    const own =
        step.why[result.code] ?? (isWrong ? specs.find(spec => spec.question === question)?.explain : undefined);
    const otherwise = isWrong ? msg("Compare that with the command's output.") : message;
    return sentences(
        msg('You predicted "{answer}".', { answer: found }),
        own === undefined ? otherwise : authored(own),
    );
}

/** The results of `step.expect`, with wrong predictions told apart from wrong answers. */
export function withPredictions(step: Step, results: readonly ExpectationResult[]): ExpectationResult[] {
    return results.map((one, index) => {
        const { result } = one;
        if (one.kind !== "answer" || result.status !== "fail") return one;
        const message = explanation(step, (step.expect[index]!.spec as AnswerSpec).question, result);
        return message === undefined ? one : { ...one, result: reworded({ ...result, code: MISPREDICTED }, message) };
    });
}

/** undefined: `text` is right, or no answer yet. */
export async function explainPrediction(step: Step, question: string, text: string): Promise<Translatable | undefined> {
    return explanation(step, question, await refusalOf(step, question, text));
}

const spaced = (command: string): string => command.replace(/\\\n/g, " ").replace(/\s+/g, " ").trim();

/** The last command of the Run block that proves the prediction, or else of the first block after it. */
function provingCommand(step: Step, question: string): string | undefined {
    const parts = placeQuestions(step.prose, step.questions);
    const after = parts.slice(parts.findIndex(part => typeof part !== "string" && part.id === question) + 1);
    const blocks = after
        .flatMap(part => (typeof part === "string" ? markdownParser.parse(part, {}) : []))
        .flatMap(({ type, info, content }) => {
            const action = type === "fence" ? parseFence(info).action : undefined;
            return action?.kind === "run" ? [{ content, observe: action.observe }] : [];
        });
    const proof = step.observe?.find(({ proves }) => Object.hasOwn(proves, question));
    const block = (proof && blocks.find(({ observe }) => observe === proof.id)) ?? blocks[0];
    const last = block?.content.replace(/\\\n/g, " ").trim().split("\n").at(-1);
    return last && spaced(last.replace(/^\$ /, ""));
}

/** Whether one of `commands` is the one whose output settles the prediction. */
export function hasRunProof(step: Step, question: string, commands: readonly CommandRecord[]): boolean {
    const proving = provingCommand(step, question);
    return !!proving && commands.some(({ command }) => spaced(command).includes(proving));
}
