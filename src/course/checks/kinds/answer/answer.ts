/** The check kind `answer`: a question of the lesson, answered in the student's own words or by a choice. */
import * as v from "valibot";
import { authored, list, msg, sentences } from "../../../../shared/i18n/message";
import { narrowed, patternWithoutAccents, withoutAccents } from "../../../../shared/text/typed-text";
import { answerText, folded, normalised, type ChoiceIds } from "../../../../shared/domain/choice-ids";
import type { CheckKind, CheckResult } from "../../check";
import { SEPARATOR, splitChoices } from "../../../../shared/domain/several-choices";
import { pattern, text, texts } from "../../fields";
import { failer, pass } from "../../outcome";
import { toPattern } from "../../patterns/patterns";
import { typedNumber } from "./typed-number";

const schema = v.pipe(
    v.strictObject({
        question: text("The id of a question that the step asks."),
        accept: v.optional(
            texts("The right answer, or a list of right answers. Case, accents and surrounding spaces do not matter."),
        ),
        matches: v.optional(pattern("A regular expression that a right answer matches.")),
        all: v.optional(
            v.pipe(
                v.array(v.string()),
                v.minLength(1, "needs at least one choice"),
                v.description(
                    "For a question with `several: true`: the right choices. The student must mark all of them and no other.",
                ),
            ),
        ),
        number: v.optional(
            v.pipe(
                v.number(),
                v.description(
                    "The right number. The student may write a unit after it, a decimal point or a decimal comma.",
                ),
            ),
        ),
        tolerance: v.optional(
            v.pipe(
                v.number(),
                v.minValue(0, "must not be negative"),
                v.description("How far from `number` an answer may be and still be right. Default: 0."),
            ),
        ),
        units: v.optional(texts("Units that may follow the number, such as MB; then no other may. Default: any.")),
        explain: v.optional(text("The sentence for a wrong answer: say what to look at, not the answer.")),
    }),
    v.check(
        ({ accept, matches, all, number }) => [accept, matches, all, number].some(one => one !== undefined),
        "needs `accept`, `matches`, `all` or `number`",
    ),
    v.check(
        ({ all, accept, matches, number }) =>
            all === undefined || [accept, matches, number].every(one => one === undefined),
        "has `all`, which goes with none of `accept`, `matches` and `number`",
    ),
    v.check(
        ({ number, tolerance, units }) => number !== undefined || (tolerance === undefined && units === undefined),
        "needs `number` for `tolerance` or `units`",
    ),
);

/** The parser adds the ids of the question's choices, and replaces those in `accept` and `all` with their texts. */
export type AnswerSpec = v.InferOutput<typeof schema> &
    ChoiceIds & {
        /** Two of the question's choices differ only in accents or width, so those count. */
        exact?: true;
    };

const failures = {
    "answer.none": "The question has not been answered.",
    "answer.wrong": "The answer is wrong.",
    "answer.incomplete": "The selected choices are right, but some are missing.",
    "answer.no-number": "The answer is not one number.",
    "answer.other-unit": "The number is in another unit.",
};
const fail = failer(failures);

export const answer: CheckKind<AnswerSpec> = {
    name: "answer",
    summary: "The answer to a question of the step.",
    schema,
    failures,
    describe: spec => msg("the question {question}", { question: spec.question }),
    about: ({ question }) => `question ${question}`,
    run: (spec, { answers }) => judgeAnswer(spec, answers.get(spec.question) ?? ""),
};

export async function judgeAnswer(spec: AnswerSpec, answered: string): Promise<CheckResult> {
    const given = answerText(spec, answered).trim();
    // The result is shown to the student, so it must not contain the expected answer.
    const expected = msg("the right answer");
    // a choice is stored in the lesson's source language, and shown in the student's
    const found = spec.all
        ? sentences(
              ...splitChoices(given)
                  .flatMap(one => [SEPARATOR, authored(one)])
                  .slice(1),
          )
        : authored(given);
    const right = pass(msg("The answer is right."));
    const same = (one: string, other: string): boolean =>
        spec.exact ? normalised(one) === normalised(other) : folded(one) === folded(other);
    if (given === "")
        return fail("answer.none", {
            message: msg("Answer the question in this step."),
            expected,
            found: msg("no answer"),
        });
    const wrong = () =>
        fail("answer.wrong", {
            message:
                spec.explain === undefined
                    ? msg('"{answer}" is not right. Try it out in the terminal, then answer again.', { answer: found })
                    : authored(spec.explain),
            expected,
            found,
        });
    if (spec.all) {
        const chosen = splitChoices(given);
        if (chosen.some(one => !spec.all!.some(choice => same(choice, one)))) return wrong();
        if (spec.all.every(choice => chosen.some(one => same(choice, one)))) return right;
        return fail("answer.incomplete", {
            message: msg("That is right, but incomplete. Select all that apply."),
            expected: msg("all that apply"),
            found: list(chosen.map(authored)),
        });
    }
    if (spec.accept?.some(one => same(one, given)) || (await matches(spec, given))) return right;
    if (spec.number === undefined) return wrong();
    const typed = typedNumber(narrowed(given));
    if (!typed)
        return fail("answer.no-number", {
            message: msg("Answer with a single number, with or without a unit."),
            expected: msg("a number"),
            found: given,
        });
    const { units } = spec;
    if (units && typed.unit !== "" && !units.some(unit => same(unit, typed.unit)))
        return fail("answer.other-unit", {
            message: msg("Give the number in {units}.", { units: list(units, "or") }),
            expected: msg("a number in {units}", { units: list(units, "or") }),
            found: given,
        });
    return typed.values.some(value => near(value, spec.number!, spec.tolerance ?? 0)) ? right : wrong();
}

/** Forgives what binary fractions add: 0.3 is within 0.1 of 0.2. */
const near = (value: number, wanted: number, tolerance: number) =>
    Math.abs(value - wanted) <= tolerance + 1e-9 * Math.max(1, Math.abs(wanted));

async function matches({ matches: pattern, exact }: AnswerSpec, given: string): Promise<boolean> {
    if (pattern === undefined) return false;
    if ((await toPattern(pattern)).test(given)) return true;
    return !exact && (await toPattern(patternWithoutAccents(pattern))).test(withoutAccents(narrowed(given)));
}
