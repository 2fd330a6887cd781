/** The paragraphs, headings, table cells and diagram labels of Markdown. Extraction and translation go the same way through it. */
import type { Token } from "markdown-it";
import { parseFence } from "../markdown/fences";
import { markdownParser, uncommented } from "../markdown/markdown";
import { placedQuestion } from "../markdown/placed-questions";
import type { Translator } from "./translation";

/** Code blocks and the structure stay as they are. */
export function translateMarkdown(markdown: string, translate: Translator): string {
    const { text } = uncommented(markdown);
    const lines: (string | undefined)[] = text.split(/\r?\n/);
    const tokens = markdownParser.parse(text, {});
    let [row, column] = [0, 0];
    for (const [index, token] of tokens.entries()) {
        if (token.type === "tr_open") [row, column] = [token.map![0], 0];
        if (token.type === "fence" && parseFence(token.info).language === "mermaid")
            for (let at = token.map![0] + 1; at < token.map![1]; at++)
                lines[at] &&= translateMermaid(lines[at]!, translate);
        if (token.type !== "inline" || !isProse(token)) continue;
        const translated = translate(token.content);
        if (/^t[hd]_open$/.test(tokens[index - 1]!.type)) {
            const [before, after] = [token.content, translated].map(cell => cell.replaceAll("|", "\\|"));
            const at = lines[row]!.indexOf(before!, column);
            if (at < 0) continue;
            lines[row] = lines[row]!.slice(0, at) + after + lines[row]!.slice(at + before!.length);
            column = at + after!.length;
        } else if (translated !== token.content) {
            const [first, ...rest] = token.content.split("\n");
            const start = token.map![0];
            const at = lines[start]!.lastIndexOf(first!);
            if (at < 0) continue;
            lines[start] = lines[start]!.slice(0, at) + translated;
            lines.fill(undefined, start + 1, start + 1 + rest.length);
        }
    }
    return lines.filter(line => line !== undefined).join("\n");
}

const isProse = ({ content }: Token): boolean => content !== "" && placedQuestion(content) === undefined;

/** A title or description; a quoted label; one in brackets or between bars; what follows the colon of a message. */
const MERMAID_LABEL =
    /(?<=^\s*acc(?:Title|Descr)\s*:).+|(?<=")[^"]+(?="\s*(?:[\])}|]|$))|(?<=\[)[^\]"([]+(?=\])|(?<=[->]\|)[^|"]+(?=\|)|(?<=^[^"[]*(?:->>?|[Nn]ote [^:]*)[^:"[]*:).+/g;

function translateMermaid(line: string, translate: Translator): string {
    if (line.length > 1_000 || /^\s*(%%|click|style|classDef|class|linkStyle)\b/.test(line)) return line;
    return line.replace(MERMAID_LABEL, label => {
        const translated = translate(label.trim());
        // these characters would end the label, and begin something else
        const adds = [...'"[](){}|;<>#%\n'].some(one => translated.includes(one) && !label.includes(one));
        return adds ? label : label.replace(label.trim(), () => translated);
    });
}
