/** Ranks texts for a query as people type it: a question, with typos, and perhaps unfinished. The manual's page loads it too. */
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

/** They shape a question, but say nothing about its subject. */
const STOP_WORDS = new Set(
    `a about after all also am an and any are as at be been before being but by can cannot cant could did didn do does
    doing don dont doesn doesnt for from had has have how i if im in into is isn it its just m many may me much must my
    need no not of on or our please possible s should so some t than that the their them then there these they this
    those to too us ve very want was way we were what whats when where whether which who why will with won wont would
    you your`.split(/\s+/),
);

/** Of a word's very form, of a synonym where the texts have the word too, and of a longer word that begins with it. */
const WEIGHTS = { form: 0.9, synonym: 0.5, completion: 0.3 };

/** Indexed beside the stem, since "Windows" is not a window. */
const formOf = (word: string): string => `=${word}`;

/** Of a query; a pasted log must not block the page. */
const MOST_WORDS = 30;

/**
 * Commands are full of "=", "<" and "|", at which MiniSearch does not split by default. Chinese and Japanese have no
 * spaces, so their words are found by overlapping pairs of characters.
 */
export const wordsOf = (text: string): string[] =>
    text
        .toLowerCase()
        .replace(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]+/gu, run => {
            const characters = [...run];
            const pairs = characters.slice(1).map((second, at) => characters[at]! + second);
            return ` ${pairs.join(" ") || run} `;
        })
        .match(/[\p{L}\p{N}]+/gu) ?? [];

/** The stems that one word of a query stands for, with their weights. Empty if the texts have nothing like it. */
export type Readings = ReadonlyMap<string, number>;

export interface Ranked {
    /** The document's index. */
    id: number;
    /** Up to 1, which the best has. */
    score: number;
    /** The words that matched, in lower case. */
    words: string[];
}

export class Vocabulary {
    readonly #stems = new Map<string, string>();
    readonly #words = new Map<string, string[]>();
    /** Typos and unfinished words are looked up among whole words, since a stemmer mangles them. */
    readonly #spelling = new MiniSearch<{ id: string }>({ fields: ["id"], tokenize: word => [word] });
    readonly #synonyms: string[][];

    constructor(texts: readonly string[], synonyms: readonly (readonly string[])[]) {
        for (const word of new Set(texts.flatMap(wordsOf))) {
            const stem = stemmer(word);
            this.#stems.set(word, stem);
            this.#words.set(stem, [...this.wordsFor(stem), word]);
            this.#spelling.add({ id: word });
        }
        this.#synonyms = synonyms.map(group => group.map(word => stemmer(word)));
    }

    stemOf(word: string): string {
        return this.#stems.get(word) ?? stemmer(word);
    }

    wordsFor(stem: string): string[] {
        return this.#words.get(stem) ?? [];
    }

    read(query: string): Readings[] {
        const typed = wordsOf(query).slice(0, MOST_WORDS);
        const telling = typed.filter(word => !STOP_WORDS.has(word));
        const last = /[\p{L}\p{N}]$/u.test(query) ? typed.at(-1) : undefined;
        return [...new Set(telling.length > 0 ? telling : typed)].map(word => this.#readingsOf(word, word === last));
    }

    #readingsOf(word: string, mayBeUnfinished: boolean): Readings {
        const stem = this.stemOf(word);
        const isKnown = this.#words.has(stem) || this.#synonyms.some(group => group.includes(stem));
        const completions = mayBeUnfinished ? this.#like(word, { prefix: true }) : [];
        const guesses = isKnown ? [word] : completions.length > 0 ? completions : this.#corrections(word);
        const own = guesses.map(guess => this.stemOf(guess));
        const related = this.#synonyms.filter(group => own.some(one => group.includes(one))).flat();
        const weight = own.some(one => this.#words.has(one)) ? WEIGHTS.synonym : 1;
        return new Map([
            ...(word.length > 2 ? completions : []).map(one => [this.stemOf(one), WEIGHTS.completion] as const),
            ...related.map(one => [one, weight] as const),
            ...own.map(one => [one, 1] as const),
            ...(isKnown ? [[formOf(word), WEIGHTS.form] as const] : []),
        ]);
    }

    #like(word: string, options: { prefix: true } | { fuzzy: number }): string[] {
        return this.#spelling.search(word, options).map(({ id }) => id as string);
    }

    #corrections(word: string): string[] {
        if (word.length <= 3) return [];
        const sorted = (text: string): string => [...text].sort().join("");
        const attempts = [
            // two swapped letters are one typo, but two edits
            () => this.#like(word, { fuzzy: 2 }).filter(other => sorted(other) === sorted(word)),
            () => this.#like(word, { fuzzy: 1 }),
            () => this.#halvesOf(word),
            () => (word.length > 6 ? this.#like(word, { fuzzy: 2 }) : []),
        ];
        return attempts.reduce<string[]>((guesses, attempt) => (guesses.length > 0 ? guesses : attempt()), []);
    }

    /** Of two words without the space between them. */
    #halvesOf(word: string): string[] {
        for (let at = word.length - 2; at > 2; at--) {
            const halves = [word.slice(0, at), word.slice(at)];
            if (halves.every(half => this.#stems.has(half))) return halves;
        }
        return [];
    }
}

export class Ranking<Field extends string> {
    readonly #index: MiniSearch;

    /** `boost`: the weight of each field. */
    constructor(
        documents: readonly Record<NoInfer<Field>, string>[],
        boost: Record<Field, number>,
        private readonly vocabulary: Vocabulary,
    ) {
        this.#index = new MiniSearch({
            fields: Object.keys(boost),
            tokenize: wordsOf,
            processTerm: word => [vocabulary.stemOf(word), formOf(word)],
            // a query's terms are stems already
            searchOptions: { boost, tokenize: stem => [stem], processTerm: stem => stem },
        });
        this.#index.addAll(documents.map((document, id) => ({ ...document, id })));
    }

    /**
     * Best first. A document's score is the sum of each word's best reading, times the share of the query that it
     * has. Rare words make up most of that share, so common ones cannot outrank the subject, even in a title.
     */
    rank(query: readonly Readings[]): Ranked[] {
        const found = new Map<number, Ranked & { share: number }>();
        for (const readings of query) {
            const best = new Map<number, { score: number; stems: string[] }>();
            const exact = new Set<number>();
            for (const [stem, weight] of readings)
                for (const { id, score } of this.#index.search(stem) as { id: number; score: number }[]) {
                    const before = best.get(id) ?? { score: 0, stems: [] };
                    best.set(id, { score: Math.max(before.score, score * weight), stems: [...before.stems, stem] });
                    if (weight === 1) exact.add(id);
                }
            const rarity = Math.log(1 + this.#index.documentCount / (exact.size || best.size));
            for (const [id, { score, stems }] of best) {
                const entry = found.get(id) ?? { id, score: 0, share: 0, words: [] };
                entry.score += score;
                entry.share += exact.has(id) ? rarity : rarity * WEIGHTS.synonym;
                entry.words.push(...stems.flatMap(stem => this.vocabulary.wordsFor(stem)));
                found.set(id, entry);
            }
        }
        const ranked = [...found.values()].map(({ share, ...one }) => ({ ...one, score: one.score * share }));
        ranked.sort((one, other) => other.score - one.score || one.id - other.id);
        return ranked.map(one => ({ ...one, score: one.score / ranked[0]!.score }));
    }
}
