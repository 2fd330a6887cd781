/**
 * solve.sh: what a machine types to pass, one section for each step.
 *
 * ```
 * ## step: build
 * #: save Dockerfile
 * #: answer cache-order = Only the last steps
 * docker build -t docker-flask:1.0 .
 * ```
 * `#: save` copies the file with that path from solution/ to the workspace, `#: save step2.yaml as compose.yaml` under
 * another path, so that a lesson may save several versions of one file; `#: answer` answers a question with the rest of the
 * line, unchanged. Every other line that is not empty and not a comment is typed into a terminal, and the next one waits
 * until the command has ended. A command goes on in the next line as in a shell: after a backslash, `|`, `&&` or `||`, inside
 * quotes, and through its here-documents. `#: on node2: <command>` types the command into that host's terminal.
 */
import { isPlace, terminalOn, type Place } from "../../shared/domain/hosts";

export type SolveAction =
    | { kind: "type"; line: string; on?: Place }
    | { kind: "save"; /** below solution/ */ from: string; /** in the workspace */ path: string }
    | { kind: "answer"; question: string; text: string };

export interface SolveSection {
    step: string;
    /** of the heading */ line: number;
    lines: SolveLine[];
}

export interface SolveLine {
    /** A command of several lines has "\n" between them. */
    text: string;
    /** Where it begins, from 1. */
    line: number;
}

const heading = /^##\s*step:\s*(\S+)\s*$/;

/** The sections in order. Lines before the first heading belong to none and are stray. */
export function splitSolveScript(text: string): { sections: SolveSection[]; stray: SolveLine[] } {
    const sections: SolveSection[] = [];
    const stray: SolveLine[] = [];
    const lines = text.split(/\r?\n/);
    /** After a command that never ends, the rest of its section is taken line by line; `lint` notes it. */
    let joins = true;
    for (let index = 0; index < lines.length; index++) {
        const [content, line] = [lines[index]!, index + 1];
        const step = heading.exec(content)?.[1];
        if (step !== undefined) {
            sections.push({ step, line, lines: [] });
            joins = true;
        } else if (content.startsWith("#:") || !/^\s*(#|$)/.test(content)) {
            const command: string[] | undefined = joins ? commandAt(lines, index) : undefined;
            joins = command !== undefined;
            (sections.at(-1)?.lines ?? stray).push({ text: command?.join("\n") ?? content, line });
            index += (command?.length ?? 1) - 1;
        }
    }
    return { sections, stray };
}

/** Whether a shell would wait for more. */
export const isUnfinished = (command: string): boolean => commandAt(command.split("\n"), 0) === undefined;

/** The numbers of the lines that continue a command: they are neither comments nor headings, whatever they look like. */
export function continuedLines(text: string): Set<number> {
    const { sections, stray } = splitSolveScript(text);
    return new Set(
        [...stray, ...sections.flatMap(({ lines }) => lines)].flatMap(({ text: command, line }) =>
            command.split("\n").flatMap((_, index) => (index === 0 ? [] : line + index)),
        ),
    );
}

interface HereDocument {
    delimiter: string;
    /** `<<-` */
    stripsTabs: boolean;
}

/**
 * The lines of the command that begins at `from`; undefined if it does not end in its section. Tabs that only indent are
 * removed, because a tab that is typed at a prompt completes a word.
 */
function commandAt(lines: readonly string[], from: number): string[] | undefined {
    const command: string[] = [];
    const documents: HereDocument[] = [];
    let state: LineEnd = { quote: "", escaped: false, chained: false };
    for (let index = from; index < lines.length && !heading.test(lines[index]!); index++) {
        const line = lines[index]!;
        const [document] = state.quote === "" && !state.escaped ? documents : [];
        if (document) {
            command.push(document.stripsTabs ? line.replace(/^\t+/, "") : line);
            if (command.at(-1) === document.delimiter) documents.shift();
        } else if (index > from && line.startsWith("#:")) return undefined;
        else {
            const isIndented = index > from && state.quote === "";
            command.push(isIndented ? line.replace(/^\s+/, indent => indent.replaceAll("\t", "    ")) : line);
            state = scan(line, state, documents);
        }
        if (documents.length === 0 && state.quote === "" && !state.escaped && !state.chained) return command;
    }
    return undefined;
}

interface LineEnd {
    /** The one that is open: "", `"`, `'` or `$'`. */
    quote: string;
    /** The line ends with a backslash. */
    escaped: boolean;
    /** The last word is `|`, `&&` or `||`. */
    chained: boolean;
}

/** Adds the here-documents that begin in the line to `documents`. */
function scan(line: string, { quote, chained }: LineEnd, documents: HereDocument[]): LineEnd {
    // arithmetic and here-strings are skipped, since their `<<` begins no document
    const token = /\(\([^()]*\)\)|<<<|<<(-?)\s*((?:"[^"]*"|'[^']*'|[^\s;&|<>()"'])+)|\$'|&&|\|&|[^]/y;
    for (let at = 0; at < line.length;) {
        if (line[at] === "\\" && quote !== "'") {
            if (at === line.length - 1) return { quote, escaped: true, chained };
            at += 2;
            chained = false;
        } else if (quote !== "") {
            if (line[at++] === quote.at(-1)) quote = "";
        } else if (line[at] === "#" && /^$|[\s;&|]/.test(line[at - 1] ?? "")) break;
        else {
            token.lastIndex = at;
            const [found, dash, word] = token.exec(line)!;
            at += found.length;
            if (word !== undefined)
                documents.push({ delimiter: word.replace(/["'\\]/g, ""), stripsTabs: dash === "-" });
            if (["'", '"', "$'"].includes(found)) quote = found;
            if (found.trim() !== "") chained = ["|", "&&", "|&"].includes(found);
        }
    }
    return { quote, escaped: false, chained };
}

/** The number of the terminal that a line is typed into. */
export const terminalOf = ({ on }: { on?: Place }): number => (on ? terminalOn(on) : 1);

/** undefined for a `#:` line that is not known. */
export function parseSolveLine(line: string): SolveAction | undefined {
    if (!line.startsWith("#:")) return { kind: "type", line };
    const [, on = "", command] = /^#:\s*on\s+(\w+):\s*(\S[^]*)$/.exec(line) ?? [];
    if (isPlace(on)) return { kind: "type", line: command!, on };
    const [, from, path = from] = /^#:\s*save\s+(\S+)(?:\s+as\s+(\S+))?\s*$/.exec(line) ?? [];
    if (from !== undefined && path !== undefined) return { kind: "save", from, path };
    const [, question, text] = /^#:\s*answer\s+([a-z0-9-]+)\s*=\s*(.+?)\s*$/.exec(line) ?? [];
    if (question !== undefined && text !== undefined) return { kind: "answer", question, text };
    return undefined;
}

/** Paths of the workspace that the script saves files under. */
export function savedPaths(text: string): string[] {
    return splitSolveScript(text)
        .sections.flatMap(section => solveActions(section.lines.map(line => line.text)))
        .flatMap(action => (action.kind === "save" ? [action.path] : []));
}

/** The actions of a step in a lesson that the parser has accepted. */
export function solveActions(solve: readonly string[]): SolveAction[] {
    return solve.map(parseSolveLine).filter(action => action !== undefined);
}
