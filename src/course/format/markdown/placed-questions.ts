/**
 * A question stands below its step's prose, or where the prose has a paragraph `{question: cache}`: a prediction comes before the
 * command that shows what is right.
 */
import type { Question } from "../lesson";
import { markdownParser } from "./markdown";

/** The question that a paragraph stands for. */
export const placedQuestion = (paragraph: string): string | undefined =>
    /^\{question:\s*([a-z0-9-]+)\s*\}$/.exec(paragraph.trim())?.[1];

/** The prose in pieces, and the questions between them or at the end. */
export function placeQuestions(prose: string, questions: readonly Question[]): (string | Question)[] {
    const lines = prose.split("\n");
    const left = new Map(questions.map(question => [question.id, question]));
    const parts: (string | Question | undefined)[] = [];
    let from = 0;
    const tokens = markdownParser.parse(prose, {});
    tokens.forEach((token, index) => {
        const id = token.type === "paragraph_open" ? placedQuestion(tokens[index + 1]!.content) : undefined;
        if (id === undefined || token.level > 0) return;
        const [start, end] = token.map!;
        parts.push(lines.slice(from, start).join("\n"), left.get(id));
        left.delete(id);
        from = end;
    });
    parts.push(lines.slice(from).join("\n"), ...left.values());
    return parts.filter(part => part !== undefined && (typeof part !== "string" || part.trim() !== "")) as (
        string | Question
    )[];
}
