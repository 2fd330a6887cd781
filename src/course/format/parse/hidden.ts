/** hidden.yaml: further checks for a challenge's steps, which only `grades --verify` and `solve` run. */
import * as v from "valibot";
import { suggestion } from "../../../shared/text/closest";
import { withChoiceIds } from "./choices";
import type { ExpectationParser } from "./kinds";
import type { Lesson, Problem, Step } from "../lesson";
import { parseExpectations } from "./parse-step";
import { parseWrong } from "./parse-wrong";
import { stepSchema, type LessonHeader } from "../schema/schema";
import type { ScriptFiles } from "./script-files";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";

export const HIDDEN_FILE = "hidden.yaml";

const hiddenSchema = v.strictObject({ expect: stepSchema.entries.expect, wrong: stepSchema.entries.wrong });

interface HiddenContext {
    /** undefined if it cannot be read. */
    header: LessonHeader | undefined;
    stepIds: readonly string[];
    kinds: ExpectationParser;
    scriptFiles: ScriptFiles;
    solution: ReadonlyMap<string, unknown>;
}

/** Sets `hidden` in the steps that the file names, and returns the file's problems. */
export function addHidden(
    yaml: YamlFile,
    steps: Step[],
    { header, stepIds, kinds, scriptFiles, solution }: HiddenContext,
): Problem[] {
    if (header && !header.challenge)
        yaml.note(
            [],
            "lesson.hidden-without-challenge",
            "Only challenges are verified, so these checks never judge a student.",
            'Write "challenge: true" in lesson.md, or move the checks to checks.yaml.',
        );
    // before this file had a meaning, a lesson could hold one with any content
    if (!header?.challenge || yaml.value === null) return yaml.problems.filter(({ note }) => note);
    if (!isFields(yaml.value)) {
        if (yaml.value !== undefined) yaml.problem([], "lesson.bad-value", "This is not a map of steps.", SHAPE);
        return yaml.problems;
    }
    for (const [id, value] of Object.entries(yaml.value)) {
        if (!stepIds.includes(id))
            yaml.problem([id], "lesson.unknown-step", `lesson.md has no step "${id}".`, suggestion(id, stepIds));
        const fields = yaml.check(hiddenSchema, [id], value);
        const step = steps.find(one => one.id === id);
        if (!fields || !step) continue;
        const expect = parseExpectations(fields, { id, stepIds, kinds, scriptFiles, yaml });
        const codes = [...step.expect, ...expect].flatMap(({ kind }) => Object.keys(kinds.get(kind)?.failures ?? {}));
        const questions = step.questions.map(question => question.id);
        const wrong = parseWrong(fields.wrong, { id, yaml, codes, questions, solution: [...solution.keys()] });
        const asked = [step, ...steps].flatMap(one => one.questions);
        step.hidden = { expect: withChoiceIds(expect, asked), wrong };
    }
    // hidden checks never run in the page, so none keeps a step from passing by itself
    return yaml.problems.filter(({ code }) => code !== "lesson.check-acts");
}

const SHAPE = 'Write a step\'s id, and below it "expect:" with its checks, as in checks.yaml.';

/** The lesson with its hidden checks and wrong answers after each step's own. */
export const withHidden = (lesson: Lesson): Lesson => ({
    ...lesson,
    steps: lesson.steps.map(({ hidden, ...step }) =>
        hidden
            ? { ...step, expect: [...step.expect, ...hidden.expect], wrong: [...(step.wrong ?? []), ...hidden.wrong] }
            : step,
    ),
});
