/** Removes `<!-- … -->` from Markdown: an author's notes, which students neither see nor get. Inside code they stay. */
import type { MarkdownIt, Token } from "markdown-it";

const OPEN = "<!--";
const CLOSE = "-->";

/** Private-use characters around the number of an opener: Markdown gives them no meaning. */
const numbered = /\uE000(\d+)\uE001/g;

/** Characters that are parsed again after comments with code in them; a text full of those would take minutes. */
const EFFORT = 2_000_000;

export interface Uncommented {
    text: string;
    /** For each line of `text`, the line that it was before. Both count from 0. */
    lines: number[];
}

/** A comment ends at the next `-->`, past blank lines, headings and fences. An opener without one is text. */
export function withoutComments(markdown: string, parser: MarkdownIt): Uncommented {
    let text = markdown;
    const lines = text.split("\n").map((_, index) => index);
    let inCode: boolean[] | undefined;
    let opener = 0;
    let line = 0;
    let counted = 0;
    let effort = 0;
    for (let at = text.indexOf(OPEN); at >= 0; at = text.indexOf(OPEN, at)) {
        // `<!-->` is a whole comment in HTML
        const close = text.indexOf(CLOSE, at + 2);
        if (close < 0) break;
        if (!inCode) {
            inCode = openersInCode(text, parser);
            opener = text.slice(0, at).split(OPEN).length - 1;
        }
        if (inCode[opener++] || isEscaped(text, at)) {
            at += OPEN.length;
            continue;
        }
        const { from, to, wholeLines } = extentOf(text, at, close + CLOSE.length);
        const removed = text.slice(from, to);
        line += breaksIn(text.slice(counted, from));
        lines.splice(wholeLines ? line : line + 1, breaksIn(removed));
        opener += removed.split(OPEN).length - 2;
        // a backtick or a fence in the comment has misled the parser about what follows
        const misleads = /`|~~~/.test(removed) || /^[ \t]*\n|^(?: {4}|\t)/m.test(removed);
        if (misleads && (effort += text.length) < EFFORT) inCode = undefined;
        text = text.slice(0, from) + text.slice(to);
        at = counted = from;
    }
    return { text, lines };
}

/** For each `<!--` in order, whether it is in a code span or a code block. */
function openersInCode(text: string, parser: MarkdownIt): boolean[] {
    let count = 0;
    const marked = text.replace(numbered, "x").replaceAll(OPEN, () => `${OPEN}\uE000${count++}\uE001`);
    const inCode = new Array<boolean>(count).fill(false);
    const visit = ({ type, content, children }: Token): void => {
        if (["fence", "code_block", "code_inline"].includes(type))
            for (const [, index] of content.matchAll(numbered)) inCode[Number(index)] = true;
        children?.forEach(visit);
    };
    parser.parse(marked, {}).forEach(visit);
    return inCode;
}

function isEscaped(text: string, at: number): boolean {
    let backslashes = 0;
    while (text[at - 1 - backslashes] === "\\") backslashes++;
    return backslashes % 2 === 1;
}

/**
 * The comment with the space around it that would mean something by itself: an empty line ends a table, four spaces
 * begin a code block, and two at the end of a line break it.
 */
function extentOf(text: string, start: number, end: number): { from: number; to: number; wholeLines: boolean } {
    const isSpace = (at: number) => text[at] === " " || text[at] === "\t" || text[at] === "\r";
    let [before, after] = [start, end];
    while (isSpace(before - 1)) before--;
    while (isSpace(after)) after++;
    const beginsLine = before === 0 || text[before - 1] === "\n";
    const endsLine = after === text.length || text[after] === "\n";
    if (beginsLine && endsLine) return { from: before, to: after + 1, wholeLines: true };
    if (endsLine) return { from: before, to: after, wholeLines: false };
    return { from: start, to: beginsLine || before < start ? after : end, wholeLines: false };
}

const breaksIn = (text: string): number => text.split("\n").length - 1;
