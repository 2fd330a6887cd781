/** Characters that come with a command from a web page or a word processor, and that the shell reads differently. */
import type { Problem } from "../../course/format/lesson";
import { textOf, type FileContent } from "../../course/format/file-tree";
import { parseDocument } from "../../course/format/markdown/document";
import { splitSolveScript } from "../../course/format/solve-script";
import { setupScripts } from "./lint-images";
import { typedLines, type TypedLine } from "./lint-typed";

export interface PastedProblem {
    problem: Problem;
    /** Where its command begins, which is where its consequences are reported, such as a wrong image name. */
    commandLine: number;
}

interface Rule {
    pattern: RegExp;
    code: string;
    message(found: string): string;
    advice: string;
}

const codePoint = (character: string): string =>
    `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`;

const RULES: readonly Rule[] = [
    {
        pattern: /[\u00a0\u2000-\u200b\u202f\u2060\u3000\ufeff]/,
        code: "lesson.invisible-character",
        message: found =>
            `This command has ${codePoint(found)}, a special space that the shell reads as part of a word.`,
        advice: "Type the spaces again instead of pasting them.",
    },
    {
        pattern: /(?<=\s)-?[\u2010-\u2015\u2212]+-?[A-Za-z][\w-]*/,
        code: "lesson.long-dash",
        message: found => `\`${found}\` begins with a typographic dash, so it is not an option.`,
        advice: "Write one or two plain hyphens instead.",
    },
    {
        pattern: /(?<=\s)\\[ \t]|(?<!\\)\\[ \t]+$/m,
        code: "lesson.unfinished-line",
        message: () => "A space follows the backslash, so the command does not continue in the next line.",
        advice: 'Remove the space. In YAML, begin a command of several lines with "|", which keeps its line breaks.',
    },
    {
        pattern: /(?<=[\s=])[“„‘]/,
        code: "lesson.curly-quotes",
        message: found => `The shell does not read ${found} as a quote.`,
        advice: "Replace the curly quotes with straight ones.",
    },
];

/** Notes for the setups, the solution and the run blocks of the lesson in `folder`. */
export function pastedProblems(folder: string, files: ReadonlyMap<string, FileContent>): PastedProblem[] {
    const [prose, solve] = [`${folder}/lesson.md`, `${folder}/solve.sh`];
    // a block that is meant to fail may show this very mistake
    const blocks = parseDocument(textOf(files.get(prose))).fences.flatMap(({ action, code, line }) =>
        action.kind === "run" && !action.fails ? commandsOf({ text: code, file: prose, line: line + 1 }) : [],
    );
    return [
        ...[...blocks, ...typedLines(solve, textOf(files.get(solve)))].flatMap(command => problemsIn(command)),
        // YAML may have folded a setup's lines, so it is named by its first
        ...setupScripts(folder, files).flatMap(script =>
            commandsOf(script).flatMap(command => problemsIn(command, script.line)),
        ),
    ];
}

const commandsOf = ({ text, file, line: first }: TypedLine): TypedLine[] =>
    splitSolveScript(text).stray.map(({ text, line }) => ({ text, file, line: first + line - 1 }));

function problemsIn({ text, file, line }: TypedLine, fixedLine?: number): PastedProblem[] {
    // such characters may be meant in quotes, comments and here-documents
    const bare = text
        .replace(/\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|(?<=[ \t])#.*/g, part =>
            part.startsWith("\\") ? part : part.replace(/[^\n]/g, "_"),
        )
        .replace(/(?<!<)(<<(?!<)(?:\\\n|.)*)[^]*/, "$1");
    return RULES.flatMap(({ pattern, code, message, advice }) => {
        const found = pattern.exec(bare);
        if (!found) return [];
        const at = fixedLine ?? line + bare.slice(0, found.index).split("\n").length - 1;
        const problem: Problem = { file, line: at, code, message: message(found[0]), advice, note: true };
        return { problem, commandLine: fixedLine ?? line };
    });
}
