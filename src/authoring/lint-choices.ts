/** Questions whose choices an expression or a number must accept. The parser compares only `accept` and `all` with them. */
import * as re2 from "re2js";
import { DrydockError } from "../base/errors";
import { normalised, type AnswerSpec } from "../checks/kinds/answer/answer";
import { typedNumber } from "../checks/kinds/answer/typed-number";
import { compilePattern } from "../checks/patterns/patterns";
import { UNKNOWN_CHOICE } from "../lesson/choices";
import type { Lesson, Problem } from "../lesson/lesson";
import { YamlFile } from "../lesson/yaml-file";

/** `file`, `text`: the lesson's checks.yaml. */
export function choiceProblems({ steps }: Lesson, file: string, text: string): Problem[] {
    return steps.flatMap(({ id, expect, questions }) =>
        expect.flatMap(({ kind, spec: fields }, index) => {
            const spec = fields as AnswerSpec;
            if (kind !== "answer" || (spec.matches ?? spec.number) === undefined) return [];
            const choices = questions.find(question => question.id === spec.question)?.choices ?? [];
            if (choices.length === 0 || choices.some(choice => mayPass(spec, choice))) return [];
            return {
                file,
                line: new YamlFile(file, text).lineOf([id, "expect", index]),
                code: UNKNOWN_CHOICE,
                message: `This check accepts none of the choices of the question "${spec.question}".`,
                advice: `Correct the check, or add the right answer to the choices: ${choices.join(", ")}.`,
            };
        }),
    );
}

function mayPass({ accept = [], matches, number, tolerance = 0 }: AnswerSpec, choice: string): boolean {
    if (accept.some(one => normalised(one) === normalised(choice))) return true;
    // with room for what binary fractions add
    const isNear = (value: number) => number !== undefined && Math.abs(value - number) <= tolerance + 1e-6;
    if (typedNumber(choice)?.values.some(isNear)) return true;
    try {
        return matches !== undefined && compilePattern(re2, matches).test(choice);
    } catch (thrown) {
        if (thrown instanceof DrydockError) return true; // the expression has a problem of its own
        throw thrown;
    }
}
