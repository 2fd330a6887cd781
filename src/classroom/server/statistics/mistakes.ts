/** The commonest failed checks and wrong answers in a step. Each list in the arguments is one student's. */
import { answer } from "../../../course/checks/kinds/answer/answer";
import { checkKinds } from "../../../course/checks/registry";
import type { Question } from "../../../course/format/lesson";
import type { ItemResult } from "../../../course/project/results";
import { answerText, normalised } from "../../../shared/domain/choice-ids";
import { splitChoices } from "../../../shared/domain/several-choices";
import { inEnglish } from "../../../shared/i18n/translate";
import { STATISTICS_RULES as RULES, type StepStatistics } from "../../api/statistics";
import type { StepFailure } from "../data/transcripts";

/** Characters of a typed answer. */
const ANSWER_TEXT = 200;

/** By failure code. */
const REASONS = new Map([...checkKinds.values()].flatMap(({ failures }) => Object.entries(failures)));

type WithoutNames = (text: string) => string;

interface Tally<T> {
    items: T[];
    students: number;
}

/** Those with the most students first. */
function tally<T>(byStudent: readonly (readonly T[])[], keyOf: (item: T) => string): Tally<T>[] {
    const groups = new Map<string, { items: T[]; students: Set<number> }>();
    for (const [student, items] of byStudent.entries())
        for (const item of items) {
            const group = groups.get(keyOf(item)) ?? { items: [], students: new Set<number>() };
            groups.set(keyOf(item), group);
            group.items.push(item);
            group.students.add(student);
        }
    return [...groups.values()]
        .map(({ items, students }) => ({ items, students: students.size }))
        .sort((one, other) => other.students - one.students || other.items.length - one.items.length);
}

/** A check's description has each student's own values, so checks are told apart by their place in the step. */
export const commonFailures = (
    questions: readonly Question[],
    failures: readonly (readonly StepFailure[])[],
    withoutNames: WithoutNames,
): StepStatistics["failures"] =>
    tally(failures, ({ check, code }) => `${check} ${code}`)
        .slice(0, RULES.listed)
        .map(({ items, students }) => {
            const { describes, code } = tally([items], item => item.describes)[0]!.items[0]!;
            const asked = questions.find(({ id }) => describes === inEnglish(answer.describe({ question: id })));
            return {
                describes: asked ? `the answer to “${asked.ask}”` : withoutNames(describes),
                code,
                reason: REASONS.get(code) ?? code,
                students,
                presses: items.length,
            };
        });

const TEST_FAILURES = {
    failed: "The test failed.",
    "not-run": "The test did not run, because an item that it needs failed.",
};

/** Without each run's own reason, which can quote a student's files or give a hidden test away. */
export const failedTests = (tests: readonly (ItemResult | undefined)[]): StepStatistics["failures"] =>
    Object.entries(TEST_FAILURES).flatMap(([status, reason]) => {
        const students = tests.filter(test => test?.status === status).length;
        return students > 0
            ? { describes: "its test passes", code: `test.${status}`, reason, students, presses: 0 }
            : [];
    });

export function commonWrongAnswers(
    questions: readonly Question[],
    wrong: readonly Readonly<Record<string, readonly string[]>>[],
    withoutNames: WithoutNames,
): StepStatistics["wrongAnswers"] {
    const answers = wrong.map(byQuestion =>
        Object.entries(byQuestion).flatMap(([id, guesses]) => {
            const question = questions.find(one => one.id === id);
            return guesses.map(guess => ({ id, ask: question?.ask ?? id, ...spelled(question, guess) }));
        }),
    );
    return tally(answers, ({ id, text }) => `${id} ${text}`)
        .filter(({ items, students }) => items[0]!.isChoice || students >= RULES.sharedAnswer)
        .slice(0, RULES.listed)
        .map(({ items, students }) => {
            const { ask, text, isChoice } = items[0]!;
            return { question: ask, answer: isChoice ? text : withoutNames(text).slice(0, ANSWER_TEXT), students };
        });
}

/** A guess is stored in lower case, and may name a choice by its id. */
function spelled(question: Question | undefined, guess: string): { text: string; isChoice: boolean } {
    const text = answerText(question ?? {}, guess);
    const parts = question?.several ? splitChoices(text) : [text];
    const choices = parts.map(part => question?.choices.find(choice => normalised(choice) === normalised(part)));
    const isChoice = choices.every(choice => choice !== undefined);
    return { text: isChoice ? choices.sort().join(" + ") : text, isChoice };
}
