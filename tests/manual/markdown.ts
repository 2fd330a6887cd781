/** Reads the project's Markdown. Paths are from its root. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import createMarkdownIt, { type Token } from "markdown-it";
import { root } from "../../src/shared/node/project";

const parser = createMarkdownIt({ html: true });

export const textOf = (file: string): string => readFileSync(join(root, file), "utf8");

/** Block tokens, each followed by its inline ones. */
export const parse = (markdown: string): Token[] =>
    parser.parse(markdown, {}).flatMap(token => [token, ...(token.children ?? [])]);

export const tokensOf = (file: string): Token[] => parse(textOf(file));

/** The targets of links and pictures. */
export const linksIn = (tokens: Token[]): string[] =>
    tokens.flatMap(token => token.attrGet("href") ?? token.attrGet("src") ?? []).map(String);

/** As GitHub names them. */
export const anchorsIn = (tokens: Token[]): string[] =>
    tokens
        .filter((_token, index) => tokens[index - 1]?.type === "heading_open")
        .map(({ content }) =>
            content
                .toLowerCase()
                .replace(/[^\w -]/g, "")
                .replaceAll(" ", "-"),
        );

export const table = (head: string[], rows: (string | number)[][]): string =>
    [head, head.map(() => "---"), ...rows]
        .map(cells => `| ${cells.map(cell => cell.toLocaleString("en")).join(" | ")} |`)
        .join("\n");
