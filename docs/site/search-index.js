// Ranks the manual's sections for a query. It needs no browser, so tests run it as the page does.
import { STOP_WORDS, SYNONYMS } from "./search-words.js";

/** @typedef {{ route: string, part: string, markdown: string }} Page `part`: its heading in the contents. */
/** @typedef {{ route: string, href: string, title: string, page: string, part: string, text: string }} Section */

/** Of a synonym, where the manual also uses the word that was typed. */
const SYNONYM_WEIGHT = 0.5;

/** These mention nearly everything, but answer few questions. */
const BACKGROUND = /^\/(internals\/|CHANGELOG)/;
const BACKGROUND_WEIGHT = 0.5;

/** Of a query; a pasted log must not block the page. */
const MOST_WORDS = 30;

/** Commands are full of "=", "<" and "|", at which MiniSearch does not split by default. */
export const wordsOf = (/** @type {string} */ text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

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
 * @returns {(query: string) => (Section & { terms: string[] })[]} the best section of each page, then the other
 * sections. `terms`: the stems that were found.
 */
export function createSearch(pages, { MiniSearch, stemmer, lexer, slugify }) {
    const byPage = pages.map(page => sectionsOf(page, { lexer, slugify }));
    const sections = byPage.flat();
    const indexOf = (documents, boost, processTerm) => {
        const index = new MiniSearch({
            fields: Object.keys(boost),
            tokenize: wordsOf,
            processTerm,
            // a query's terms are stems already
            searchOptions: { boost, processTerm: term => term },
        });
        index.addAll(documents.map((document, id) => ({ ...document, id })));
        return index;
    };
    // A question's words are often spread over a page, so pages are ranked as well as sections.
    const wholePages = byPage.map(own => ({
        ...own[0],
        headings: own.map(({ title }) => title).join("\n"),
        text: own.map(({ text }) => text).join("\n"),
    }));
    const pageIndex = indexOf(wholePages, { page: 4, headings: 1.5, part: 1, text: 1 }, word => stemmer(word));
    const sectionIndex = indexOf(sections, { title: 3, page: 1.5, text: 1 }, word => stemmer(word));
    // typos and unfinished words are looked up among whole words, since a stemmer mangles them
    const vocabulary = [...new Set(sections.flatMap(({ title, text }) => wordsOf(`${title} ${text}`)))];
    const spelling = indexOf(
        vocabulary.map(word => ({ word })),
        { word: 1 },
        word => word,
    );
    const stems = new Set(vocabulary.map(word => stemmer(word)));
    const synonyms = SYNONYMS.map(group => group.map(word => stemmer(word)));

    /** @returns {Map<string, number>} the stems that a word of the query stands for, with their weights */
    function readingsOf(/** @type {string} */ word, /** @type {boolean} */ mayBeUnfinished) {
        const stem = stemmer(word);
        const isKnown = stems.has(stem) || synonyms.some(group => group.includes(stem));
        const own = isKnown ? [stem] : guessesFor(word, mayBeUnfinished).map(guess => stemmer(guess));
        const related = synonyms.filter(group => own.some(one => group.includes(one))).flat();
        const weight = own.some(one => stems.has(one)) ? SYNONYM_WEIGHT : 1;
        return new Map([...related.map(one => [one, weight]), ...own.map(one => [one, 1])]);
    }

    function guessesFor(/** @type {string} */ word, /** @type {boolean} */ mayBeUnfinished) {
        const found = options => spelling.search(word, options).map(({ id }) => vocabulary[id]);
        const sorted = text => [...text].sort().join("");
        const attempts = [
            () => (mayBeUnfinished ? found({ prefix: true }) : []),
            // two swapped letters are one typo, but two edits
            () => found({ fuzzy: 2 }).filter(other => word.length > 3 && sorted(other) === sorted(word)),
            () => (word.length > 3 ? found({ fuzzy: 1 }) : []),
            () => halvesOf(word),
            () => (word.length > 6 ? found({ fuzzy: 2 }) : []),
        ];
        return attempts.reduce((guesses, attempt) => (guesses.length > 0 ? guesses : attempt()), []);
    }

    /** Of two words without the space between them. */
    function halvesOf(/** @type {string} */ word) {
        for (let at = word.length - 2; at > 2; at--) {
            const halves = [word.slice(0, at), word.slice(at)];
            if (halves.every(half => vocabulary.includes(half))) return halves;
        }
        return [];
    }

    /** By document: the sum of each word's best reading, times the share of the words that it has. */
    function rank(index, /** @type {Map<string, number>[]} */ words) {
        const found = new Map();
        for (const [at, readings] of words.entries())
            for (const [term, weight] of readings)
                for (const { id, score } of index.search(term)) {
                    const { scores, terms } = found.get(id) ?? { scores: new Map(), terms: [] };
                    scores.set(at, Math.max(scores.get(at) ?? 0, score * weight));
                    found.set(id, { scores, terms: [...terms, term] });
                }
        const ranked = [...found].map(([id, { scores, terms }]) => {
            const sum = [...scores.values()].reduce((all, one) => all + one);
            return { id, terms, score: (sum * scores.size) / words.length };
        });
        ranked.sort((one, other) => other.score - one.score || one.id - other.id);
        return ranked.map(one => ({ ...one, score: one.score / ranked[0].score }));
    }

    return query => {
        const typed = wordsOf(query).slice(0, MOST_WORDS);
        const telling = typed.filter(word => !STOP_WORDS.has(word));
        const words = [...new Set(telling.length > 0 ? telling : typed)].map(word =>
            readingsOf(word, word === typed.at(-1)),
        );
        const pageScores = new Map(rank(pageIndex, words).map(({ id, score }) => [pages[id].route, score]));
        const found = rank(sectionIndex, words).map(({ id, terms, score }) => {
            const { route } = sections[id];
            const weight = BACKGROUND.test(route) ? BACKGROUND_WEIGHT : 1;
            return { ...sections[id], terms, score: (score + pageScores.get(route)) * weight };
        });
        found.sort((one, other) => other.score - one.score);
        const isBest = section => found.find(({ route }) => route === section.route) === section;
        return [...found.filter(isBest), ...found.filter(section => !isBest(section))];
    };
}
