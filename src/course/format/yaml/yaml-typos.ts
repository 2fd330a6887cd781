/**
 * What people forget most in YAML: the quotes around text that has `#` or `: ` in it. The parser then reports several errors,
 * none of which names the cause. Here the line is found and mended, so that one message is enough, and the rest of the file
 * can still be checked.
 */
import { parseYaml } from "./yaml-document";

export interface YamlSlip {
    /** From 1. */
    line: number;
    column: number;
    message: string;
    advice: string;
}

interface Mended {
    text: string;
    column: number;
    message: string;
    advice: string;
}

/** How many slips are looked for in one file. */
const MOST = 20;

/** Characters that are parsed in search of them: each line that might be one costs a parse of the whole file. */
const EFFORT = 600_000;

/** The text with its slips mended, line by line, and what they were. */
export function mendSlips(text: string): { text: string; slips: YamlSlip[] } {
    const lines = text.split("\n");
    const slips: YamlSlip[] = [];
    let effort = 0;
    const errorsIn = (tried: readonly string[]): number => {
        if ((effort += text.length) > EFFORT) return Infinity;
        const { document, refusal } = parseYaml(tried.join("\n"));
        return refusal ? Infinity : document.errors.filter(({ code }) => code !== "DUPLICATE_KEY").length;
    };
    let errors = errorsIn(lines);
    while (errors > 0 && effort <= EFFORT && slips.length < MOST) {
        const found = findSlip(lines, tried => errorsIn(tried) < errors);
        if (!found) break;
        lines[found.slip.line - 1] = found.text;
        slips.push(found.slip);
        errors = errorsIn(lines);
    }
    return { text: lines.join("\n"), slips };
}

/** The first line that leaves fewer errors when it is mended; so text in which the same signs are right stays as it is. */
function findSlip(
    lines: readonly string[],
    isBetter: (lines: readonly string[]) => boolean,
): { slip: YamlSlip; text: string } | undefined {
    for (const [index, line] of lines.entries()) {
        const mended = quotedComment(line) ?? quotedColon(line);
        if (!mended || !isBetter(lines.with(index, mended.text))) continue;
        const { text, ...said } = mended;
        return { slip: { line: index + 1, ...said }, text };
    }
    return undefined;
}

/** `run: [#: answer a = b]` */
function quotedComment(line: string): Mended | undefined {
    const [, before, rest] = /^((?:[^"'#]|"[^"]*"|'[^']*')*[[{,]\s*)(#.*)$/.exec(line) ?? [];
    if (before === undefined || rest === undefined) return undefined;
    const [item] = /^(?:[^"',\]}]|"[^"]*"|'[^']*')+/.exec(rest) ?? [rest];
    const quoted = inQuotes(item.trim());
    return {
        text: before + quoted + rest.slice(item.length),
        column: before.length + 1,
        message: "`#` begins a comment in YAML, so the rest of this line is not read.",
        advice: `Put the text in quotes: ${quoted}`,
    };
}

/** `goal: the shop: it answers` */
function quotedColon(line: string): Mended | undefined {
    const [, before, value] = /^(\s*(?:- +)*[\w.-]+: +)([^\s"'[{|>&*#].*?:(?: .*|))$/.exec(line) ?? [];
    if (before === undefined || value === undefined) return undefined;
    const quoted = inQuotes(value.trim());
    return {
        text: before + quoted,
        column: before.length + 1,
        message: "YAML takes a colon and a space for the end of a field's name, and here they stand in a text.",
        advice: `Put the text in quotes: ${before.trim().replace(/^(- +)+/, "")} ${quoted}`,
    };
}

const inQuotes = (text: string): string =>
    text.includes('"') || text.includes("\\") ? `'${text.replaceAll("'", "''")}'` : `"${text}"`;
