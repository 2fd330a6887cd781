/** One step of checks.yaml: its checks by the kinds' own schemas, and what its fields refer to. */
import type { ExpectationParser } from "./kinds";
import { suggestion } from "../../../shared/text/closest";
import { checkChoiceIds, checkChoices, namedChoices } from "./choices";
import { placeField } from "../cluster-setup/cluster";
import type { Expectation, Question, Step } from "../lesson";
import type { StepFields } from "../schema/schema";
import type { ScriptFields, ScriptFiles } from "./script-files";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields, outdented } from "../yaml/yaml-shape";

export interface StepContext {
    id: string;
    stepIds: readonly string[];
    kinds: ExpectationParser;
    scriptFiles: ScriptFiles;
    yaml: YamlFile;
}

/** What can be read of the checks of a step that has mistakes elsewhere, so that all are told at once. */
export function readableChecks(step: unknown): Pick<StepFields, "expect"> {
    const expect = isFields(step) && Array.isArray(step.expect) ? (step.expect as unknown[]) : [];
    return {
        expect: expect.map(check => {
            const found = outdented(check);
            if (found) return { [found.name]: found.fields };
            return isFields(check) && Object.keys(check).length === 1 ? check : {};
        }),
    };
}

export function parseExpectations(
    fields: Pick<StepFields, "expect"> & Partial<Pick<StepFields, "questions">>,
    { id, kinds, scriptFiles, yaml }: StepContext,
): Expectation[] {
    const expectations: Expectation[] = [];
    fields.expect.forEach((check, index) => {
        const [[kind, written] = []] = Object.entries(check);
        if (kind === undefined) return;
        const known = kinds.get(kind);
        if (!known) {
            yaml.problem(
                [id, "expect", index, kind],
                "lesson.unknown-check",
                `There is no check kind "${kind}".`,
                suggestion(kind, [...kinds.keys()].sort()),
            );
            return;
        }
        const before = yaml.problems.length;
        const { on, spec } = withoutPlace(written);
        const place = on === undefined ? undefined : yaml.check(placeField, [id, "expect", index, kind, "on"], on);
        const parsed = yaml.check(known.schema, [id, "expect", index, kind], spec);
        if (yaml.problems.length > before) return;
        const complete =
            kind === "script" ? scriptFiles.inline(parsed as ScriptFields, [id, "expect", index, kind], yaml) : parsed;
        if (yaml.problems.length > before) return;
        expectations.push({ kind, spec: complete, ...(place && { on: place }) });
        if (kind === "answer") checkChoices(parsed, fields.questions ?? {}, [id, "expect", index, kind], yaml);
        for (const { path, ...remark } of known.remarks?.(spec, parsed) ?? [])
            yaml.remark([id, "expect", index, kind, ...path], remark);
    });
    return expectations;
}

/** `on` is a field of every kind, and no kind's schema knows it. */
function withoutPlace(written: unknown): { on?: unknown; spec: unknown } {
    if (!isFields(written)) return { spec: written };
    const { on, ...spec } = written;
    return { on, spec };
}

/** In a step that staff mark, a typed question without a check of its own takes any text. */
export function withWrittenAnswers(fields: StepFields): StepFields {
    const written = writtenQuestions(fields);
    return {
        ...fields,
        expect: [...fields.expect, ...written.map(question => ({ answer: { question, matches: "." } }))],
    };
}

export const writtenQuestions = ({ manual, questions, expect }: StepFields): string[] =>
    Object.keys(manual ? questions : {}).filter(
        id =>
            Object.keys(questions[id]!.choices).length === 0 &&
            !expect.some(({ answer }) => isFields(answer) && String(answer.question) === id),
    );

export function parseQuestions(fields: StepFields, predictions: readonly string[]): Question[] {
    const written = writtenQuestions(fields);
    return Object.entries(fields.questions).map(([id, question]) => ({
        id,
        ask: question.ask,
        choices: Object.values(question.choices),
        ...(!Array.isArray(question.choices) && { named: namedChoices(question) }),
        ...(question.several && { several: true as const }),
        ...(predictions.includes(id) && { prediction: true as const }),
        ...(question.review !== undefined && { review: question.review }),
        ...(written.includes(id) && { written: true as const, review: false }),
    }));
}

/** What the step's checks can fail with. */
export function failureCodes(fields: StepFields, kinds: ExpectationParser): string[] {
    const used = [...new Set(fields.expect.flatMap(check => Object.keys(check)))];
    return used.flatMap(kind => Object.keys(kinds.get(kind)?.failures ?? {}));
}

/** Reports unknown needs, unknown `why` codes, questions that no check looks at, and answers to questions that the step does not ask. */
export function checkStepReferences(fields: StepFields, { id, stepIds, kinds, yaml }: StepContext): void {
    fields.needs.forEach((need, index) => {
        if (!stepIds.includes(need))
            yaml.problem(
                [id, "needs", index],
                "lesson.unknown-need",
                `The step "${id}" needs "${need}", which is not a step of this lesson.`,
                suggestion(
                    need,
                    stepIds.filter(other => other !== id),
                ),
            );
    });

    if (fields.scheme && !fields.manual)
        yaml.problem(
            [id, "scheme"],
            "lesson.bad-value",
            "Only an item that is marked by hand has a scheme.",
            'Add "manual: true".',
        );

    const codes = failureCodes(fields, kinds);
    for (const code of Object.keys(fields.why))
        if (codes.length > 0 && !codes.includes(code))
            yaml.problem(
                [id, "why", code],
                "lesson.unknown-failure",
                `None of this step's checks can fail with "${code}".`,
                suggestion(code, codes),
            );

    checkChoiceIds(id, fields.questions, yaml);
    const answered = new Map<string, number>();
    fields.expect.forEach(({ answer }, index) => {
        const question = isFields(answer) ? answer.question : undefined;
        if (typeof question === "string" || typeof question === "number") answered.set(String(question), index);
    });
    const asked = Object.keys(fields.questions);
    for (const question of asked)
        if (!answered.has(question))
            yaml.problem(
                [id, "questions", question],
                "lesson.unchecked-question",
                `Nothing checks the answer to "${question}".`,
                `Add "- answer: { question: ${question}, ... }" to expect.`,
            );
    for (const [question, index] of answered)
        if (!asked.includes(question))
            yaml.problem(
                [id, "expect", index],
                "lesson.unknown-question",
                `The step has no question "${question}".`,
                asked.length > 0 ? suggestion(question, asked) : `Add it below "questions:".`,
            );
}

/** These look at what the student does in the step, so they never hold at its start. */
const ofTheStep = ["answer", "command", "event"];

/**
 * Reports a step whose checks all hold when the step before it has passed: it would pass at once, and nobody would learn
 * anything from it. `solve` finds the rest of these, by trying.
 */
export function checkHeldBefore(steps: readonly Step[], yaml: YamlFile): void {
    steps.forEach(({ id, expect, prepare }, index) => {
        const before = steps[index - 1];
        if (!before || before.id === id || before.mode === "edge" || prepare || expect.length === 0) return;
        const held = new Set(before.expect.map(one => JSON.stringify(one)));
        if (expect.some(one => ofTheStep.includes(one.kind) || !held.has(JSON.stringify(one)))) return;
        yaml.note(
            [id, "expect"],
            "lesson.holds-already",
            `All that the step "${id}" checks holds already when "${before.id}" has passed.`,
            "Check something that only this step brings about: what is there afterwards, or a command or an event, which count only in their step.",
        );
    });
}
