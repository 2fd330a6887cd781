/** Does a step's solution for the student: saves its files, types its commands, answers its questions. */
import type { Place } from "../../../shared/domain/hosts";
import { asText, filesOf } from "../../../course/format/file-tree";
import type { Lesson, Step } from "../../../course/format/lesson";
import { solveActions, terminalOf } from "../../../course/format/solve-script";
import { namesTerminals } from "../terminal/places";

export interface SolutionHands {
    /** Asks before it overwrites something of the student's. Resolves to whether the file has the text now. */
    save(path: string, text: string): Promise<boolean>;
    /** Types a command; resolves when it has ended. */
    run(command: string, signal: AbortSignal, options: { terminal?: number }): Promise<void>;
    answer(question: string, text: string): void;
}

/** For `Terminals.run`. A line that names no host goes where a Run block without one goes. */
export const runOptionsOf = (action: { on?: Place }): { terminal?: number } =>
    action.on ? { terminal: terminalOf(action) } : {};

export interface ApplyOptions {
    signal: AbortSignal;
    /** Called before each action, with its place among `solveActions`. */
    onAct?: (index: number) => void;
}

/** Resolves to the path of a file that the student would rather keep; the rest, which builds on it, is left undone. */
export async function applySolution(
    lesson: Lesson,
    step: Step,
    hands: SolutionHands,
    { signal, onAct }: ApplyOptions,
): Promise<string | undefined> {
    const files = filesOf(lesson.solution);
    const first = namesTerminals(lesson) ? { terminal: 1 } : {};
    for (const [index, action] of solveActions(step.solve).entries()) {
        signal.throwIfAborted();
        onAct?.(index);
        if (action.kind === "type") await hands.run(action.line, signal, { ...first, ...runOptionsOf(action) });
        else if (action.kind === "answer") hands.answer(action.question, action.text);
        else {
            const content = files.get(action.from);
            const text = content instanceof Uint8Array ? asText(content) : content;
            if (text !== undefined && !(await hands.save(action.path, text))) return action.path;
        }
    }
    signal.throwIfAborted();
    return undefined;
}
