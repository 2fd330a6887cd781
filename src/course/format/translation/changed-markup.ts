/** A translation changes words only. Commands, links, pictures, variables and the structure are those of its source. */
import type { Token } from "markdown-it";
import { attribute, markdownParser } from "../markdown/markdown";
import { EXPANSION } from "./translation";

/** Outside code: our directives, HTML, and links to a definition elsewhere in the lesson. */
const MARKUP = /\{(?:question\b[^}]*|passed|#[^}]*)\}|<!--|<\/?[a-z][^<>]*>|(?<=\])\[[^\]]*\]|\[[^\]]*\](?!\[)/gi;

const VARIABLE = /\{\{[a-z0-9-]+\}\}/g;

function markupOf(text: string): Set<string> {
    const found = new Set([...(text.match(VARIABLE) ?? []), ...(text.match(EXPANSION) ?? [])]);
    const visit = (token: Token): void => {
        if (token.type === "code_inline") found.add(`\`${token.content}\``);
        if (token.type === "link_open") found.add(`a link to ${attribute(token, "href")}`);
        if (token.type === "image") found.add(`the picture ${attribute(token, "src")}`);
        if (token.type === "text") for (const one of token.content.match(MARKUP) ?? []) found.add(one);
        // Markdown takes no ** between punctuation and a letter, which is where Chinese has them
        if (token.type === "text" && token.content.includes("**")) found.add("** that makes nothing bold");
        token.children?.forEach(visit);
    };
    markdownParser.parseInline(text, {}).forEach(visit);
    return found;
}

const blocksOf = (text: string): string =>
    markdownParser
        .parse(text, {})
        .map(({ type }) => type)
        .join();

/** In a sentence; undefined if the translation may be shown. */
export function changedMarkup(source: string, translation: string): string | undefined {
    if (![blocksOf(source), blocksOf("text")].includes(blocksOf(translation)))
        return "The translation begins a list, a heading or another block.";
    const [before, after] = [markupOf(source), markupOf(translation)];
    const lost = [...before].filter(one => !after.has(one));
    const added = [...after].filter(one => !before.has(one));
    const changes = [
        ...(lost.length > 0 ? [`lacks ${lost.join(", ")}`] : []),
        ...(added.length > 0 ? [`adds ${added.join(", ")}`] : []),
    ];
    return changes.length === 0 ? undefined : `The translation ${changes.join(", and ")}.`;
}
