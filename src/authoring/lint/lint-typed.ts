/**
 * Lines of solve.sh that `solve` could never end. Without the linter an author would learn of them after minutes in the
 * machine. They are notes: students can do such a lesson all the same.
 */
import type { Problem } from "../../course/format/lesson";
import { isUnfinished, parseSolveLine, splitSolveScript } from "../../course/format/solve-script";
import { parseCommand, splitLine, type Command } from "../../course/checks/shell/command-line";

/** Where a typed line stands. */
export interface TypedLine {
    text: string;
    file: string;
    line: number;
}

/** The commands of solve.sh; `text` undefined: there is no such file. */
export const typedLines = (file: string, text: string | undefined): TypedLine[] =>
    splitSolveScript(text ?? "")
        .sections.flatMap(section => section.lines)
        .filter(line => parseSolveLine(line.text)?.kind === "type")
        .map(line => ({ ...line, file }));

export function lineProblem({ text, file, line }: TypedLine): Problem | undefined {
    const problem = (code: string, message: string, advice: string): Problem => ({
        file,
        line,
        code,
        message,
        advice,
        note: true,
    });
    if (isUnfinished(text))
        return problem(
            "lesson.unfinished-line",
            "This command does not end before its step does.",
            "Close its quotes, end its here-document with the delimiter alone in a line, or remove the sign at its end.",
        );
    if (text.includes("\t"))
        return problem(
            "lesson.typed-tab",
            "This command has a tab. Typed at a prompt, it completes a word and is lost.",
            'Use spaces, or put the text into a file of solution/, which "#: save" saves.',
        );
    const endless = endlessCommand(text);
    if (endless === undefined) return undefined;
    return problem(
        "lesson.endless-line",
        `\`${endless}\` does not end by itself, so \`solve\` would wait for it in vain.`,
        `Type a command that ends, such as \`timeout 5 ${endless}\`, or run it in the background.`,
    );
}

const shells = ["sh", "bash", "ash", "/bin/sh", "/bin/bash"];
const screens = ["top", "htop", "watch", "vi", "vim", "nano", "less", "more", "man"];

function endlessCommand(line: string): string | undefined {
    const commands = splitLine(line);
    // what ends another command, or does not wait for it
    if (/&\s*$/.test(line) || commands.some(([program]) => ["timeout", "head", "kill"].includes(program ?? "")))
        return undefined;
    return commands.find(words => isEndless(parseCommand(words)))?.join(" ");
}

function isEndless({ verb: [program, ...rest], flags, words }: Command): boolean {
    const has = (...names: string[]) => flags.some(flag => names.includes(flag.split("=")[0]!));
    if (program !== "docker") return screens.includes(program ?? "") || (program === "tail" && has("-f", "-F"));
    switch (rest.join(" ")) {
        case "stats":
            return !has("--no-stream");
        case "events":
            return !has("--until");
        case "run":
        case "exec": {
            const entrypoint = flags.flatMap(flag => /^--entrypoint=(.+)/.exec(flag)?.[1] ?? []);
            const inside = [...entrypoint, ...words.slice(1)];
            const asks = inside.length === 0 ? rest[0] === "run" : inside.length === 1 && shells.includes(inside[0]!);
            return asks && has("-i") && has("-t") && !has("-d");
        }
        default:
            return false;
    }
}
