import { join } from "node:path";
import { expect, test } from "vitest";
import { manualFiles } from "../../../src/hosting/server/manual/write-manual";
import { root } from "../../../src/shared/node/project";
import { Ranking, Vocabulary } from "../../../src/shared/text/ranking";
import { lexer, slugify } from "../../manual/docsify";
import { DEVELOPMENT, HELD_OUT } from "../../manual/questions";

interface SearchIndex {
    pagesIn(sidebar: string): { route: string }[];
    createSearch(pages: unknown[], libraries: unknown): (query: string) => { route: string }[];
}

const { pagesIn, createSearch } = (await import(join(root, "docs/site/search-index.js"))) as SearchIndex;
const files = manualFiles();
const pages = pagesIn(String(files.get("sidebar.md"))).map(page => ({
    ...page,
    markdown: String(files.get(`${page.route.slice(1)}.md`)),
}));
const find = createSearch(pages, { Ranking, Vocabulary, lexer, slugify });

const firstThree = (query: string): string[] =>
    find(query)
        .slice(0, 3)
        .map(({ route }) => route.slice(1));

const questions = [...DEVELOPMENT, ...HELD_OUT];

test("a right page is among the first three results for at least 50 of 60 model-written questions", () => {
    expect(questions).toHaveLength(60);
    expect(questions.flatMap(([, ...right]) => right).filter(page => !files.has(`${page}.md`))).toEqual([]);
    const missed = questions.filter(([query, ...right]) => !firstThree(query).some(page => right.includes(page)));
    expect(missed.length, missed.map(([query]) => query).join("\n")).toBeLessThanOrEqual(10);
});

test.each([
    ["a question", "how do I install it on Windows?", "get-started/install"],
    ["another form of a word", "What browsers are supported?", "reference/devices"],
    ["a part of the contents", "getting started", "get-started/install"],
    ["a missing letter", "instalation", "get-started/install"],
    ["two swapped letters", "moodel", "guides/moodle"],
    ["a missing space", "screenreader", "reference/accessibility"],
    ["an unfinished word", "brights", "guides/brightspace"],
    ["common words beside the subject", "does it work on an iPad?", "reference/devices"],
    ["common words beside the subject", "Does it run on Windows?", "reference/requirements"],
    ["a synonym", "gdpr", "reference/privacy"],
    ["an option", "--embed-origin", "reference/embedding"],
])("%s: %j finds %s", (_, query, page) => {
    expect(firstThree(query)).toContain(page);
});

test("every page with keywords exists", async () => {
    const { KEYWORDS } = (await import(join(root, "docs/site/keywords.js"))) as { KEYWORDS: object };
    expect(pages.map(({ route }) => route)).toEqual(expect.arrayContaining(Object.keys(KEYWORDS)));
});

test.each(["", "  ", "?!(", "xyzzy"])("%j finds nothing", query => {
    expect(find(query)).toEqual([]);
});
