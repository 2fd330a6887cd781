/** A question and its `answer` check must agree: otherwise no student can pass the step. */
import { answerText, folded, normalised, spellingsOf, type NamedChoice } from "../../../shared/domain/choice-ids";
import { suggestion } from "../../../shared/text/closest";
import type { Expectation, Question } from "../lesson";
import type { StepFields } from "../schema/schema";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";

export const UNKNOWN_CHOICE = "lesson.unknown-choice";

/** undefined if the choices have no ids. */
export const namedChoices = ({ choices, formerly }: StepFields["questions"][string]): NamedChoice[] | undefined =>
    Array.isArray(choices)
        ? undefined
        : Object.entries(choices).map(([id, text]) => ({ id, text, formerly: formerly?.[id] ?? [] }));

/** Reports earlier texts of no choice, and an id or a text that would stand for two choices. */
export function checkChoiceIds(step: string, questions: StepFields["questions"], yaml: YamlFile): void {
    for (const [question, fields] of Object.entries(questions)) {
        const path = [step, "questions", question];
        const named = namedChoices(fields) ?? [];
        const ids = named.map(({ id }) => id);
        for (const id of Object.keys(fields.formerly ?? {}))
            if (!ids.includes(id))
                yaml.problem(
                    [...path, "formerly", id],
                    UNKNOWN_CHOICE,
                    `The question "${question}" has no choice with the id "${id}".`,
                    ids.length > 0 ? suggestion(id, ids) : 'Write each choice as "id: text", without a dash.',
                );
        const owners = new Map<string, string>();
        for (const choice of named)
            for (const spelling of new Set(spellingsOf(choice))) {
                if (owners.has(spelling))
                    yaml.problem(
                        [...path, "choices", choice.id],
                        "lesson.duplicate-id",
                        `The answer "${spelling}" could mean the choice "${owners.get(spelling)}" or "${choice.id}".`,
                        "Change an id or a text. Case and spacing do not count.",
                    );
                owners.set(spelling, choice.id);
            }
    }
}

/** Gives `answer` checks the ids of their question's choices, so that they grade alike wherever they run. */
export const withChoiceIds = (expectations: readonly Expectation[], questions: readonly Question[]): Expectation[] =>
    expectations.map(one => {
        if (one.kind !== "answer") return one;
        const spec = one.spec as { question: string; accept?: string[]; all?: string[] };
        const { named, several, choices = [] } = questions.find(({ id }) => id === spec.question) ?? {};
        const exact = new Set(choices.map(folded)).size < new Set(choices.map(normalised)).size && { exact: true };
        if (!named) return exact ? { ...one, spec: { ...spec, ...exact } } : one;
        const [accept, all] = [spec.accept, spec.all].map(right => right?.map(text => answerText({ named }, text)));
        return { ...one, spec: { ...spec, accept, all, named, several, ...exact } };
    });

/** `spec`: the fields of the `answer` check at `path`, as its schema returned them. */
export function checkChoices(
    spec: unknown,
    questions: StepFields["questions"],
    path: readonly (string | number)[],
    yaml: YamlFile,
): void {
    if (!isFields(spec) || typeof spec.question !== "string" || !Object.hasOwn(questions, spec.question)) return;
    const id = spec.question;
    const question = questions[id]!;
    const { several } = question;
    const named = namedChoices(question);
    const choices = named?.map(choice => choice.id) ?? Object.values(question.choices);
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
    const offered = new Set(named?.flatMap(spellingsOf) ?? choices.map(normalised));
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
