/** HTML that spans lines: `<pre>` becomes a fence; comments, scripts and styles go. The rest is for html.ts. */
import { fenceFor } from "./fence-words";
import { decodeEntities, noteTag } from "./html";
import { codeLines, indentAt, maskCode, textOfLines, tokensOf, type Line } from "./lines";
import type { ImportReport } from "./report";

export interface PreBlock {
    /** The start tag, with its attributes. */
    tag: string;
    code: string;
    line: number;
}

export interface PreFence {
    info: string;
    code: string;
    /** A paragraph before it. */
    lead?: string;
}

const start = /(?<!\\)<(?:!--|(pre|script|style)(?=[\s>])(?:"[^"<]*(?:<[^"\n]*)?"|'[^'\n]*'|[^<>"'])*>)/gi;

export function withoutHtmlBlocks(
    source: readonly Line[],
    { file, report }: { file: string; report: ImportReport },
    fenceOf: (block: PreBlock) => PreFence = ({ code }) => ({ info: "text", code }),
): Line[] {
    let lines = [...source];
    // one at a time, because a backtick or a fence in one misleads the parser about what follows
    for (let from = 0; ;) {
        const text = textOfLines(lines);
        if (!/<(?:!--|pre|script|style)/i.test(text.slice(from))) return lines;
        const tokens = tokensOf(lines);
        const code = codeLines(
            lines,
            tokens.filter(({ type, content }) => type === "fence" || !/^\s*<pre\b/i.test(content)),
        );
        const masked = lines.map(({ text }, index) => (code[index] ? " ".repeat(text.length) : maskCode(text)));
        start.lastIndex = from;
        const found = start.exec(masked.join("\n"));
        if (!found) return lines;
        const name = found[1]?.toLowerCase();
        const inner = found.index + found[0].length;
        const closer = name === undefined ? /-->/g : new RegExp(`</${name}\\s*>(?: ?(\\{\\{[^{}\\n]*\\}\\}))?`, "gi");
        closer.lastIndex = inner;
        const end = closer.exec(text);
        if (!end) {
            from = inner;
            continue;
        }
        const first = text.slice(0, found.index).split("\n").length - 1;
        const last = text.slice(0, closer.lastIndex).split("\n").length - 1;
        const { line } = lines[first]!;
        const before = text.slice(0, found.index).split("\n").at(-1)!;
        const after = text.slice(closer.lastIndex).split("\n", 1)[0]!;
        let made: Line[] = [];
        if (name === "pre") {
            const indent = indentAt(lines, tokens, first);
            const tag = text.slice(found.index, inner);
            const content = codeOf(text.slice(inner, end.index), before.trim() === "" ? before : indent);
            const { info, code, lead } = fenceOf({ tag, code: content, line });
            const fence = fenceFor(code);
            const mark = info.includes("{{") ? "" : ` ${end[1] ?? ""}`;
            const own = ["", ...(lead ? [lead, ""] : []), fence + info + mark, ...code.split("\n"), fence, ""];
            made = [before, ...own.map(one => indent + one)].map(text => ({ text, line }));
            from = textOfLines([...lines.slice(0, first), ...made]).length;
            made.push({ text: indent + after.trimStart(), line: lines[last]!.line });
        } else {
            if (name === "script") noteTag(name, { file, line }, report);
            // an empty line would end a table or a paragraph
            if ((before + after).trim() !== "") made = [{ text: before + after, line }];
            from = found.index - before.length;
        }
        lines = [...lines.slice(0, first), ...made, ...lines.slice(last + 1)];
    }
}

/** `indent`: that of the tag, which is not part of the code. */
function codeOf(content: string, indent: string): string {
    const literal = /^\s*<!\[CDATA\[([\s\S]*)\]\]>\s*$/.exec(content)?.[1];
    const inner = literal ?? decodeEntities(content.replace(/^\s*<code\b[^>]*>|<\/code>\s*$/gi, ""));
    const lines = inner
        .replace(/^[ \t]*\n/, "")
        .trimEnd()
        .split(/\r\n?|\n/);
    const indented = lines.every(line => line.trim() === "" || line.startsWith(indent));
    return lines.map(line => (indented ? line.slice(indent.length) : line)).join("\n");
}
