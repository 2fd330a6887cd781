/** Reads a lesson's solve.sh and says what is wrong with it. */
import { suggestion } from "../../../shared/text/closest";
import { isWorkspacePath } from "../markdown/fences";
import type { FileContent } from "../file-tree";
import type { Problem } from "../lesson";
import { continuedLines, parseSolveLine, splitSolveScript, type SolveSection } from "../solve-script";

/** The sections of solve.sh by step. What is wrong with them is added to `problems`. */
export function readSolve(
    file: string,
    text: string,
    stepIds: readonly string[],
    solution: ReadonlyMap<string, FileContent>,
    problems: Problem[],
): Map<string, SolveSection> {
    const problem = (line: number, code: string, message: string, advice: string) =>
        problems.push({ file, line, code, message, advice });
    const { sections, stray } = splitSolveScript(withHeadings(file, text, stepIds, problems));
    for (const { line } of stray)
        problem(line, "lesson.stray-line", "This line belongs to no step.", 'Put it below "## step: <id>".');
    const byStep = new Map<string, SolveSection>();
    for (const section of sections) {
        if (!stepIds.includes(section.step))
            problem(
                section.line,
                "lesson.unknown-step",
                `lesson.md has no step "${section.step}".`,
                suggestion(section.step, stepIds),
            );
        else if (byStep.has(section.step))
            problem(
                section.line,
                "lesson.duplicate-id",
                `There are two sections for the step "${section.step}".`,
                "Merge them into one.",
            );
        else byStep.set(section.step, section);
        for (const { text: line, line: number } of section.lines) {
            const action = parseSolveLine(line);
            if (!action)
                problem(
                    number,
                    "lesson.bad-solve-line",
                    `"${line}" is neither a command nor a known "#:" line.`,
                    'Write "#: save <path>", "#: save <path> as <path>", "#: on <host>: <command>" or "#: answer <question> = <text>".',
                );
            else if (action.kind === "save" && !solution.has(action.from))
                problem(
                    number,
                    "lesson.missing-file",
                    `solution/ has no ${action.from}.`,
                    solution.size > 0 ? suggestion(action.from, [...solution.keys()]) : `Add solution/${action.from}.`,
                );
            else if (action.kind === "save" && !isWorkspacePath(action.path))
                problem(
                    number,
                    "lesson.bad-solve-line",
                    `"${action.path}" is not a path in the workspace.`,
                    "Write it without a leading slash and without .. parts.",
                );
        }
    }
    for (const id of stepIds)
        if ((byStep.get(id)?.lines.length ?? 0) === 0)
            problem(
                byStep.get(id)?.line ?? 1,
                "lesson.step-without-solution",
                `Step "${id}" has no solution.`,
                `Add "## step: ${id}" and the lines that pass it.`,
            );
    return byStep;
}

/**
 * The script with those headings put right that somebody meant and the format does not know; each is a problem. Unless
 * its step lacks a section, such a line is a valid comment, and only noted.
 */
function withHeadings(file: string, text: string, stepIds: readonly string[], problems: Problem[]): string {
    const written = splitSolveScript(text).sections.map(section => section.step);
    const continued = continuedLines(text);
    return text
        .split("\n")
        .map((line, index) => {
            const [, word, id] = /^\s*##+\s*(steps?\b[\s:.=-]*)?([a-z0-9-]+):?\s*$/i.exec(line) ?? [];
            if (id === undefined || continued.has(index + 1) || /^##\s*step:\s*\S/.test(line)) return line;
            const isComment = !stepIds.includes(id) || written.includes(id);
            if (word === undefined && isComment) return line;
            const right = `## step: ${id}`;
            problems.push({
                file,
                line: index + 1,
                code: "lesson.bad-heading",
                message: `"${line.trim()}" does not begin a step${word?.includes(":") === false ? ": the colon is missing" : ""}.`,
                advice: `Write "${right}".`,
                ...(isComment && { note: true }),
            });
            return isComment ? line : right;
        })
        .join("\n");
}

export function checkAnswers(
    file: string,
    section: SolveSection | undefined,
    questions: readonly string[],
    problems: Problem[],
): void {
    for (const { text, line } of section?.lines ?? []) {
        const action = parseSolveLine(text);
        if (action?.kind === "answer" && !questions.includes(action.question))
            problems.push({
                file,
                line,
                code: "lesson.unknown-question",
                message: `The step asks no question "${action.question}".`,
                advice: questions.length > 0 ? suggestion(action.question, questions) : "Remove the line.",
            });
    }
}
