/** Matches the headings of lesson.md with the steps of checks.yaml. */
import { suggestion } from "../../../shared/text/closest";
import type { Problem } from "../lesson";
import type { LessonDocument } from "../markdown/document";
import { checksSchema, manualStepSchema, stepSchema, type StepFields } from "../schema/schema";
import type { YamlFile } from "../yaml/yaml-file";
import { withTestCheck } from "./suite";
import { isFields } from "../yaml/yaml-shape";

/** The ids of the steps, in order. */
export function checkHeadings(file: string, document: LessonDocument, problems: Problem[]): string[] {
    const ids: string[] = [];
    for (const { id, title, afterId, line } of document.steps) {
        const problem = (code: string, message: string, advice: string) =>
            problems.push({ file, line, code, message, advice });
        if (afterId) problem("lesson.text-after-id", `"${afterId}" follows the step's id.`, `Put {#${id}} last.`);
        if (id === undefined)
            problem(
                "lesson.missing-id",
                `The heading "${title}" has no id.`,
                `Write "## ${title} {#some-id}"; a heading that is not a step begins with ###.`,
            );
        else if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id))
            problem(
                "lesson.bad-value",
                `"${id}" is not a valid step id.`,
                "Use lower-case letters, digits and single hyphens.",
            );
        else if (ids.includes(id))
            problem("lesson.duplicate-id", `There are two steps "${id}".`, "Give each step its own id.");
        else ids.push(id);
    }
    return ids;
}

export function readSteps(
    checks: YamlFile,
    stepIds: readonly string[],
    document: LessonDocument,
    lessonFile: string,
    problems: Problem[],
): Map<string, StepFields> {
    const steps = new Map<string, StepFields>();
    const { value } = checks;
    if (value === undefined) return steps;
    if (typeof value !== "object" || value === null || Array.isArray(value)) {
        checks.check(checksSchema);
        return steps;
    }
    for (const [id, fields] of Object.entries(value)) {
        if (!stepIds.includes(id))
            checks.problem(
                [id],
                "lesson.unknown-step",
                `lesson.md has no step "${id}".`,
                stepIds.length > 0 ? suggestion(id, stepIds) : 'Add "## Title {#id}" there.',
            );
        const step = checks.check<StepFields>(
            isFields(fields) && fields.manual === true ? manualStepSchema : stepSchema,
            [id],
            withTestCheck(fields),
        );
        if (step) steps.set(id, step);
    }
    for (const { id, line } of document.steps)
        if (id !== undefined && !Object.hasOwn(value, id))
            problems.push({
                file: lessonFile,
                line,
                code: "lesson.step-without-check",
                message: `The step "${id}" has no checks.`,
                advice: `Add "${id}:" with goal, expect and hints to checks.yaml.`,
            });
    return steps;
}
