/**
 * Killercoda's marks behind code: `{{exec}}`, `{{exec interrupt}}`, `{{copy}}`, `{{}}`, and the older `{{execute T2}}` and
 * `{{open}}`. `{{.Names}}` and `{{json .}}` are Docker's and are none of these.
 */
import { maskCode, type Line } from "./lines";

export type Action =
    { kind: "run"; terminal: number; interrupt: boolean } | { kind: "copy" } | { kind: "open" } | { kind: "plain" };

/** The mark with its braces, at the start of what follows the code. */
export const MARK = /^\{\{\s*((?:exec(?:ute)?|copy|open)?(?:\s+["']?[\w.-]+["']?)*)\s*\}\}/i;

export function parseMark(words: string): Action {
    const [first = "", ...rest] = words.toLowerCase().replace(/["']/g, "").split(/\s+/);
    if (first === "copy" || first === "open") return { kind: first };
    // ctrl-seq sends a key, such as ^C
    if (first === "" || rest.includes("ctrl-seq")) return { kind: "plain" };
    const terminal = Number(rest.map(word => /^T(\d)$/i.exec(word)?.[1]).find(Boolean) ?? 1);
    return { kind: "run", terminal: Math.max(1, terminal), interrupt: rest.includes("interrupt") };
}

const opening = /^((?:\s*>)*\s*(?:(?:[-*+]|\d+[.)])\s+)*)(`{3,}|~{3,})(.*)$/;

/** Also with the last line of code before it, which Katacoda accepts. */
const closing = /^(.*?)(`{3,}|~{3,})\s*(\{\{[^{}]*\}\})?\s*(?:<br\s*\/?>\s*)?$/;

/**
 * Moves the mark from a fence's end to its beginning. A fence that "ends" with ```{{exec}} does not end for a Markdown parser, so
 * this is done before one reads the text.
 */
export function moveMarks(lines: readonly Line[]): Line[] {
    const moved: Line[] = [];
    for (let index = 0; index < lines.length; index++) {
        const block = fenceAt(lines, index) ?? spanAt(lines, index);
        moved.push(...(block?.lines ?? [lines[index]!]));
        index = block?.last ?? index;
    }
    return moved;
}

interface Block {
    lines: Line[];
    /** Index of its last line in the source. */
    last: number;
}

function fenceAt(lines: readonly Line[], first: number): Block | undefined {
    const { text, line } = lines[first]!;
    const [, prefix = "", fence, info = ""] = opening.exec(text) ?? [];
    // one line with both ends is code within a line, not a fence
    if (fence === undefined || info.includes("`")) return undefined;
    for (let last = first + 1; last < lines.length; last++) {
        const [, before = "", closer = "", own] = closing.exec(lines[last]!.text) ?? [];
        const glued = /[^\s>]/.test(before);
        if (!closer.startsWith(fence) || (glued && own === undefined)) continue;
        const end = lines[last]!.line;
        const code = [...lines.slice(first + 1, last), ...(glued ? [{ text: before, line: end }] : [])];
        const below = own === undefined ? lines[last + 1]?.text.trim() : undefined;
        const mark = below !== undefined && MARK.exec(below)?.[0] === below ? below : own;
        // Katacoda also accepts the first line of code directly behind the opening backticks
        const begins = mark !== undefined && (glued || code.length === 0) && /\S\s+\S/.test(info);
        if (begins) code.unshift({ text: info.trim(), line });
        const opener = begins ? prefix + fence : text;
        // a list item ends at the first line that is indented less, even within its fence
        const indent = prefix.replace(/[^\s>]/g, " ");
        const least = Math.min(...code.map(one => (one.text.trim() === "" ? Infinity : one.text.search(/\S/))));
        const padding = prefix.includes(">") ? "" : " ".repeat(Math.max(0, indent.length - least));
        return {
            lines: [
                { text: mark === undefined ? opener : `${opener} ${mark}`, line },
                ...code.map(one => ({ ...one, text: padding + one.text })),
                { text: indent + fence, line: end },
            ],
            last: mark === own ? last : last + 1,
        };
    }
    return undefined;
}

/** Marked code between single backticks that goes on for several lines. */
function spanAt(lines: readonly Line[], first: number): Block | undefined {
    const { text, line } = lines[first]!;
    const at = maskCode(text).search(/(?<![`\\])`(?!`)/);
    if (at < 0) return undefined;
    const last = lines.findIndex((one, index) => index > first && one.text.includes("`"));
    const [, end, mark = "", after = ""] = /^([^`]*)`(\{\{[^{}]*\}\})(.*)$/.exec(lines[last]?.text ?? "") ?? [];
    if (end === undefined || !MARK.test(mark)) return undefined;
    const code = [text.slice(at + 1), ...lines.slice(first + 1, last).map(one => one.text), end].join("\n").trim();
    const made = [text.slice(0, at), "", `\`\`\`bash ${mark}`, ...code.split("\n"), "```", "", after.trimStart()];
    return { lines: made.map(text => ({ text, line })), last };
}
