/** Markdown while it is converted: lines that remember where they stood in the source, and what the parser says of them. */
import type { Env, Token } from "markdown-it";
import { markdownParser as parser } from "../../course/format/markdown/markdown";

export interface Line {
    text: string;
    /** In the source file, from 1. */
    line: number;
}

export const linesOf = (text: string): Line[] => text.split("\n").map((text, index) => ({ text, line: index + 1 }));

export const textOfLines = (lines: readonly Line[]): string => lines.map(({ text }) => text).join("\n");

/** HTML is text to this parser, so a fence directly below a tag is a fence, as its author meant. */
export const tokensOf = (lines: readonly Line[]): Token[] => parser.parse(textOfLines(lines), {});

/** Addresses that the text defines in lines of their own, by label: `[1]: https://example.org`. */
function definitionsIn(lines: readonly Line[]): Map<string, string> {
    const found: Env = {};
    parser.parse(textOfLines(lines), found);
    return new Map(Object.entries(found.references ?? {}).map(([label, { href }]) => [label, href]));
}

/** Links that name a label carry its address afterwards, and the lines that define labels are empty. */
export function inlineLinks(lines: readonly Line[]): Line[] {
    const definitions = definitionsIn(lines);
    if (definitions.size === 0) return [...lines];
    const code = codeLines(lines);
    const addressOf = (label: string) => definitions.get(parser.utils.normalizeReference(label));
    return lines.map(({ text, line }, index) => {
        if (code[index]) return { text, line };
        const label = /^ {0,3}\[([^\]]+)\]:\s*\S/.exec(text)?.[1];
        if (label !== undefined && addressOf(label) !== undefined) return { text: "", line };
        const linked = outsideCode(text, part =>
            part.replace(/\[([^[\]]+)\](?:\[([^[\]]*)\])?(?![([:])/g, (whole, shown: string, named?: string) => {
                const address = addressOf(named || shown);
                return address === undefined ? whole : `[${shown}](<${address}>)`;
            }),
        );
        return { text: linked, line };
    });
}

/** For each line whether it is part of a code block. */
export function codeLines(lines: readonly Line[], tokens = tokensOf(lines)): boolean[] {
    const code = lines.map(() => false);
    for (const { type, map } of tokens)
        if ((type === "fence" || type === "code_block") && map) code.fill(true, map[0], map[1]);
    return code;
}

/** A code span, or an escaped character, which cannot begin one. */
const codeSpan = /\\[\\`]|(`+)(?!`)(?:[\s\S]*?(?<!`)\1(?!`))?/g;

const replaceCode = (text: string, replace: (span: string) => string): string =>
    text.replace(codeSpan, (span, ticks?: string) => (ticks === undefined || span === ticks ? span : replace(span)));

/** Of the same length, without what is between backticks. */
export const maskCode = (text: string): string => replaceCode(text, span => "x".repeat(span.length));

/** Changes what is not between backticks. `change` sees a mark from the private use area for each code span. */
export function outsideCode(text: string, change: (text: string) => string): string {
    const spans: string[] = [];
    const marked = replaceCode(text, span => `\uE000${spans.push(span) - 1}\uE001`);
    return change(marked).replace(/\uE000(\d+)\uE001/g, (mark, index: string) => spans[Number(index)] ?? mark);
}

/** The column at which the content of the list item begins that the line at `index` is in, as spaces. */
export function indentAt(lines: readonly Line[], tokens: readonly Token[], index: number): string {
    let indent = "";
    for (const { type, map } of tokens)
        if (type === "list_item_open" && map && map[0] <= index && index < map[1]) {
            const [marker = ""] = /^\s*(?:[-*+]|\d+[.)])\s+/.exec(lines[map[0]]!.text) ?? [];
            if (marker.length > indent.length) indent = " ".repeat(marker.length);
        }
    return indent;
}

/** A tag, a link or an `<a>` that goes on in the next line. */
const unfinished = /<(?:a|img|iframe|div|span|p)(?:\s[^<>]*)?$|<a\s(?!.*<\/a>).*$|\[[^[\]]*$/i;
const finished = /^<(?!a\s)[^<>]*>|^<a\s.*<\/a>|^\[[^[\]]*\]\(/i;

/** Puts each tag and each link on one line, where the converters look for them. */
export function joinBroken(source: readonly Line[]): Line[] {
    const code = codeLines(source);
    const lines: Line[] = [];
    for (let index = 0; index < source.length; index++) {
        const { text, line } = source[index]!;
        const open = code[index] ? null : unfinished.exec(maskCode(text));
        let joined = text;
        let last = index;
        for (let next = index + 1; open && !code[next] && source[next]?.text.trim() && last === index; next++) {
            joined += ` ${source[next]!.text.trim()}`;
            if (finished.test(maskCode(joined).slice(open.index))) last = next;
        }
        lines.push({ text: last === index ? text : joined, line });
        index = last;
    }
    return lines;
}
