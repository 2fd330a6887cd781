/** Katacoda's quizzes: `>>Question<<`, then `=== text`, `=~= part of the text`, or choices with `(*)` or `[*]` for right ones. */
import { joinChoices, SEPARATOR } from "../../../shared/domain/several-choices";
import { codeLines, type Line } from "../lines";
import type { ImportReport } from "../report";

export interface Quiz {
    question: { ask: string; choices?: string[]; several?: true };
    /** Fields of the `answer` check. */
    right: { accept: string; explain?: string } | { all: string[] } | { matches: string };
    /** As solve.sh gives it. */
    answer: string;
}

const option = /^\s*(===|=~=|\([ *]\)|\[[ *]\])\s*(\S.*?)\s*$/;

/** Takes them out of the text, where their marks would give the answers away. */
export function takeQuizzes(
    lines: readonly Line[],
    file: string,
    report: ImportReport,
): { rest: Line[]; quizzes: Quiz[] } {
    const code = codeLines(lines);
    const rest: Line[] = [];
    const quizzes: Quiz[] = [];
    for (let index = 0; index < lines.length; index++) {
        const { text, line } = lines[index]!;
        const ask = code[index] ? undefined : /^\s*>>\s*(\S.*?)\s*<<\s*$/.exec(text)?.[1];
        if (ask === undefined) {
            rest.push({ text, line });
            continue;
        }
        const options: { mark: string; text: string }[] = [];
        for (; index + 1 < lines.length; index++) {
            const next = lines[index + 1]!.text;
            const [, mark, text] = option.exec(next) ?? [];
            if (mark !== undefined && text !== undefined) options.push({ mark, text });
            else if (next.trim() !== "") break;
        }
        const quiz = quizOf(ask, options);
        if (quiz) quizzes.push(quiz);
        else
            report.add(
                "import.left-out",
                { file, line },
                `The question "${ask}" has no answer that a lesson can check.`,
                "Write it below questions in checks.yaml, with an answer check.",
            );
        rest.push({ text: "", line });
    }
    return { rest, quizzes };
}

function quizOf(ask: string, options: readonly { mark: string; text: string }[]): Quiz | undefined {
    const [first] = options;
    if (first?.mark === "===") return { question: { ask }, right: { accept: first.text }, answer: first.text };
    if (first?.mark === "=~=") {
        const matches = first.text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
        return { question: { ask }, right: { matches }, answer: first.text };
    }
    const choices = [...new Set(options.map(({ text }) => text))];
    const all = [...new Set(options.filter(({ mark }) => mark.includes("*")).map(({ text }) => text))];
    if (choices.length < 2 || all.length === 0) return undefined;
    if (all.length === 1) return { question: { ask, choices }, right: { accept: all[0]! }, answer: all[0]! };
    if (choices.some(choice => choice.includes(SEPARATOR))) return undefined;
    return { question: { ask, choices, several: true }, right: { all }, answer: joinChoices(all) };
}
