/** Finds the lines of a Dockerfile that made an image. The engine notes each instruction, but neither file nor line. */
import type { Instruction } from "../../../../course/checks/kinds/file/dockerfile";
import { parseDockerfile } from "../../../../course/checks/kinds/file/parse-dockerfile";

export interface MadeBy {
    path: string;
    /** By the number of the step: the line that made it, from 1. */
    lines: ReadonlyMap<number, number>;
}

/** How well an instruction fits a note: the same words count more than the same kind. */
const SAME = 3;
const KIND = 1;

/** A file fits if it explains an image by its words, not only by the kinds of its instructions. */
const LEAST_SAME = 0.5;

/** `steps`: the engine's notes, first one first. `files`: Dockerfiles that may have made it. */
export function findLines(
    steps: readonly string[],
    files: readonly { path: string; text: string }[],
): MadeBy | undefined {
    let best: (MadeBy & { score: number }) | undefined;
    for (const { path, text } of files) {
        const found = align(steps, lastStage(parseDockerfile(text)));
        if (found && found.score > (best?.score ?? 0)) best = { path, ...found };
    }
    return best && { path: best.path, lines: best.lines };
}

export const isDockerfile = (path: string): boolean =>
    /^(?:(?:.*\.)?(?:dockerfile|containerfile)|(?:dockerfile|containerfile)\..*)$/i.test(
        path.slice(path.lastIndexOf("/") + 1),
    );

/** The instructions whose notes the image has: those of the last stage, and of stages that it builds on. */
function lastStage(instructions: readonly Instruction[]): Instruction[] {
    const starts = instructions.filter(({ name }) => name === "FROM");
    const stageOf = (at: number): Instruction[] => {
        const from = starts[at];
        if (!from) return [];
        const base = from.arguments.split(" ")[0]!.toLowerCase();
        const before = starts.findIndex((other, index) => index < at && nameOf(other) === base);
        const own = instructions.filter(({ name, stage }) => stage === from.stage && name !== "FROM");
        return [...stageOf(before), ...own];
    };
    return stageOf(starts.length - 1);
}

const nameOf = (from: Instruction): string | undefined => / as (\S+)$/i.exec(from.arguments)?.[1]?.toLowerCase();

/** The best assignment that keeps the order. The notes of the base image come first and match nothing. */
function align(
    steps: readonly string[],
    instructions: readonly Instruction[],
): { lines: Map<number, number>; score: number } | undefined {
    if (instructions.length === 0) return undefined;
    const first = Math.max(0, steps.length - instructions.length);
    const notes = steps.slice(first).map(step => ({ kind: step.split(" ", 1)[0]!, words: plain(step) }));
    const texts = instructions.map(({ name, arguments: rest }) => plain(`${name} ${rest}`));
    const worth = (note: number, instruction: number): number => {
        if (notes[note]!.kind !== instructions[instruction]!.name) return 0;
        return sameWords(notes[note]!.words, texts[instruction]!) ? SAME : KIND;
    };
    // best[i][j]: of the notes from i and the instructions from j
    const best = Array.from({ length: notes.length + 1 }, () => new Array<number>(texts.length + 1).fill(0));
    for (let i = notes.length - 1; i >= 0; i--)
        for (let j = texts.length - 1; j >= 0; j--) {
            const pair = worth(i, j);
            best[i]![j] = Math.max(best[i + 1]![j]!, best[i]![j + 1]!, pair > 0 ? pair + best[i + 1]![j + 1]! : 0);
        }
    const lines = new Map<number, number>();
    let same = 0;
    for (let i = 0, j = 0; i < notes.length && j < texts.length;) {
        const pair = worth(i, j);
        if (pair > 0 && best[i]![j] === pair + best[i + 1]![j + 1]!) {
            lines.set(first + i, instructions[j]!.line);
            if (pair === SAME) same++;
            i++;
            j++;
        } else if (best[i]![j] === best[i + 1]![j]) i++;
        else j++;
    }
    return same > 0 && same >= LEAST_SAME * lines.size ? { lines, score: best[0]![0]! } : undefined;
}

/** Without what the engine writes in another way: quotes, lists, the default protocol and shell. */
const plain = (instruction: string): string =>
    instruction
        .replace(/\bmap\[|:\{\}|[[\]",]/g, " ")
        .replace(/\/tcp\b/g, "")
        .replace(/\s+/g, " ")
        .replace("/bin/sh -c ", "")
        .trim();

/** The classic builder notes a checksum in the place of the files that were copied. */
const sameWords = (note: string, instruction: string): boolean => note === instruction || note.includes(" … ");
