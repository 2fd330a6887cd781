// Ranks the manual's sections for a query. It needs no browser, so tests run it as the page does.
import { KEYWORDS } from "./keywords.js";
import { SYNONYMS } from "./synonyms.js";

/** @typedef {{ route: string, part: string, markdown: string }} Page `part`: its heading in the contents. */
/** @typedef {{ route: string, href: string, title: string, page: string, part: string, text: string }} Section */

/** Of a page's sections, by its route. Guides answer most questions; the last mention nearly everything, but answer few. */
const WEIGHTS = [
    [/^\/(guides|get-started)\//, 1.2],
    [/^\/(internals\/|CHANGELOG)/, 0.5],
];

/** Of Markdown as `marked.lexer` returns it. */
function plainText(token) {
    const all = (tokens, separator) => tokens.map(plainText).join(separator);
    if (token.type === "table") return [token.header, ...token.rows].map(row => all(row, " · ")).join("\n");
    if (token.type === "list") return all(token.items, "\n");
    if (token.type === "html") return " ";
    if (token.type === "list_item" || token.type === "blockquote") return all(token.tokens, "\n");
    return token.tokens ? all(token.tokens, "") : (token.text ?? " ");
}

/** @returns {Section[]} */
function sectionsOf(/** @type {Page} */ { route, part, markdown }, { lexer, slugify }) {
    const sections = [];
    slugify.clear(); // it numbers repeated headings
    for (const token of lexer(markdown)) {
        const text = plainText(token);
        if (token.type === "heading") {
            const href = `#${route}?id=${slugify(token.text)}`;
            sections.push({ route, href, part, title: text, page: sections[0]?.title ?? text, text: "" });
        } else if (token.type === "table" && route.endsWith("/glossary")) {
            // each term is the heading of its definition
            for (const [term, ...cells] of token.rows)
                sections.push({ ...sections[0], title: plainText(term), text: cells.map(plainText).join(" · ") });
        } else if (sections.length > 0) sections.at(-1).text += `${text}\n`;
    }
    slugify.clear();
    return sections;
}

/** @returns {Omit<Page, "markdown">[]} the pages that the sidebar lists */
export function pagesIn(/** @type {string} */ sidebar) {
    let part = "";
    return sidebar.split("\n").flatMap(line => {
        const route = /\]\((\/[\w/-]+)\.md\)/.exec(line)?.[1];
        if (route === undefined) part = line.replace(/^ *- /, "");
        return route === undefined ? [] : [{ route, part }];
    });
}

/**
 * @param {Page[]} pages
 * @returns {(query: string) => (Section & { words: string[] })[]} the best section of each page, then the other
 * sections. `words`: those that matched.
 */
export function createSearch(pages, { Ranking, Vocabulary, lexer, slugify }) {
    const byPage = pages.map(page => sectionsOf(page, { lexer, slugify }));
    for (const [first] of byPage) first.keywords = KEYWORDS[first.route] ?? "";
    const sections = byPage.flat();
    const vocabulary = new Vocabulary(
        sections.map(({ part, title, keywords = "", text }) => `${part} ${title} ${keywords} ${text}`),
        SYNONYMS,
    );
    // A question's words are often spread over a page, so pages are ranked as well as sections.
    const wholePages = byPage.map(own => ({
        ...own[0],
        headings: own.map(({ title }) => title).join("\n"),
        text: own.map(({ text }) => text).join("\n"),
    }));
    const ofPages = new Ranking(wholePages, { page: 4, keywords: 3, headings: 1.5, part: 1, text: 1 }, vocabulary);
    const ofSections = new Ranking(sections, { title: 3, keywords: 2, page: 1.5, text: 1 }, vocabulary);

    return query => {
        const readings = vocabulary.read(query);
        const pageScores = new Map(ofPages.rank(readings).map(({ id, score }) => [pages[id].route, score]));
        const found = ofSections.rank(readings).map(({ id, words, score }) => {
            const { route } = sections[id];
            const [, weight = 1] = WEIGHTS.find(([pattern]) => pattern.test(route)) ?? [];
            return { ...sections[id], words, score: (score + pageScores.get(route)) * weight };
        });
        found.sort((one, other) => other.score - one.score);
        const isBest = section => found.find(({ route }) => route === section.route) === section;
        return [...found.filter(isBest), ...found.filter(section => !isBest(section))];
    };
}
