/** A question and its `answer` check must agree: otherwise no student can pass the step. */
import { suggestion } from "../../../shared/text/closest";
import type { StepFields } from "../schema/schema";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";

export const UNKNOWN_CHOICE = "lesson.unknown-choice";

/** As the check compares answers. */
const normalised = (answer: string): string => answer.trim().replace(/\s+/g, " ").toLowerCase();

/** `spec`: the fields of the `answer` check at `path`, as its schema returned them. */
export function checkChoices(
    spec: unknown,
    questions: StepFields["questions"],
    path: readonly (string | number)[],
    yaml: YamlFile,
): void {
    if (!isFields(spec) || typeof spec.question !== "string" || !Object.hasOwn(questions, spec.question)) return;
    const id = spec.question;
    const { several, choices } = questions[id]!;
    if (several && spec.all === undefined)
        yaml.problem(
            path,
            "lesson.several-answers",
            `The question "${id}" may have several answers, but its check looks for one.`,
            'List the right choices below "all:", or remove "several: true" from the question.',
        );
    if (!several && spec.all !== undefined)
        yaml.problem(
            [...path, "all"],
            "lesson.several-answers",
            `The check looks for several answers, but the question "${id}" takes one.`,
            'Add "several: true" to the question.',
        );
    if (choices.length === 0) return;
    const offered = new Set(choices.map(normalised));
    const isOffered = (answer: string) => offered.has(normalised(answer));
    for (const field of ["all", "accept"]) {
        const answers = Array.isArray(spec[field]) ? (spec[field] as string[]) : [];
        // such a step can be passed, and the releases accepted it
        const isSpare = field === "accept" && (answers.some(isOffered) || (spec.matches ?? spec.number) !== undefined);
        answers.forEach((answer, at) => {
            if (isOffered(answer)) return;
            yaml.remark([...path, field, at], {
                code: UNKNOWN_CHOICE,
                message: `"${answer}" is not one of the choices of the question "${id}".`,
                advice: suggestion(answer, choices),
                ...(isSpare && { note: true }),
            });
        });
    }
}
