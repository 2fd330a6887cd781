/**
 * Lines of solve.sh that `solve` could never end. Without the linter an author would learn of them after minutes in the
 * machine. They are notes: students can do such a lesson all the same.
 */
import type { Problem } from "../lesson/lesson";
import { parseSolveLine, splitSolveScript } from "../lesson/solve-script";
import { parseCommand, splitLine, type Command } from "../checks/shell/command-line";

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
            "The command does not end in this line, but each line is typed by itself.",
            'Write the command in one line. A longer text belongs into a file of solution/, which "#: save" saves.',
        );
    const endless = endlessCommand(text);
    if (endless === undefined) return undefined;
    return problem(
        "lesson.endless-line",
        `\`${endless}\` does not end by itself, so \`solve\` would wait for it in vain.`,
        `Type a command that ends, such as \`timeout 5 ${endless}\`, or run it in the background.`,
    );
}

/** The shell waits for more: a quote is open, the line ends with a backslash, or a here-document begins. */
function isUnfinished(line: string): boolean {
    let quote = "";
    for (let at = 0; at < line.length; at++) {
        const sign = line[at]!;
        if (sign === "\\" && quote !== "'") {
            if (++at === line.length) return true;
        } else if (quote !== "") {
            if (sign === quote) quote = "";
        } else if (sign === "'" || sign === '"') quote = sign;
        else if (sign === "#" && /^$|\s/.test(line[at - 1] ?? "")) return false;
        else if (/^<<-?\s*["'\\]?[A-Za-z_]/.test(line.slice(at)) && line[at - 1] !== "<") return true;
    }
    return quote !== "";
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
            const [, ...inside] = words;
            const asks = inside.length === 0 ? rest[0] === "run" : inside.length === 1 && shells.includes(inside[0]!);
            return asks && has("-i") && has("-t") && !has("-d");
        }
        default:
            return false;
    }
}
