/** Searches the lessons' words. MiniSearch is loaded with this file, which the page requests when somebody first searches. */
import MiniSearch from "minisearch";
import type { SearchText } from "../../../course/format/search-texts";

export interface Found {
    lesson: string;
    /** undefined: the lesson's introduction. */
    step: string | undefined;
    title: string;
    /** Title of the lesson. */
    of: string;
    /** The line that has most of the words, cut to a readable length. */
    excerpt: string;
    /** The excerpt is a command. */
    command: boolean;
    /** The words that matched, as they are in the text, in lower case. */
    words: string[];
}

const MOST = 30;

/** Whoever types a whole title wants that page, even if a longer text has its words more often. */
const EXACT_TITLE = 10;

const isSame = (title: string, query: string): boolean => title.toLowerCase() === query.trim().toLowerCase();

const words: (text: string) => string[] = MiniSearch.getDefault("tokenize");

/** Chinese and Japanese have no spaces, so their words are found by overlapping pairs of characters. */
const tokenize = (text: string): string[] =>
    words(
        text.replace(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]+/gu, run => {
            const characters = [...run];
            const pairs = characters.slice(1).map((second, at) => characters[at] + second);
            return ` ${pairs.join(" ") || run} `;
        }),
    );

export type Find = (query: string) => Found[];

export function createFind(texts: readonly SearchText[]): Find {
    const titles = new Map(texts.filter(one => one.step === undefined).map(one => [one.lesson, one.title]));
    const index = new MiniSearch<SearchText & { id: number; of: string }>({
        fields: ["title", "of", "commands", "text"],
        tokenize,
        searchOptions: {
            boost: { title: 5, commands: 2, of: 1.5 },
            prefix: true,
            fuzzy: word => (word.length > 4 ? 0.2 : false),
            combineWith: "AND",
        },
    });
    index.addAll(texts.map((text, id) => ({ ...text, id, of: titles.get(text.lesson) ?? "" })));
    return query =>
        index
            .search(query, { boostDocument: id => (isSame(texts[id as number]!.title, query) ? EXACT_TITLE : 1) })
            .slice(0, MOST)
            .map(({ id, terms, queryTerms }) => {
                const { lesson, step, title, text, commands } = texts[id as number]!;
                const command = bestLine(commands, queryTerms);
                const whole = command.score === queryTerms.length;
                const best = whole ? command : bestLine(text, terms);
                return {
                    lesson,
                    step,
                    title,
                    of: titles.get(lesson) ?? "",
                    excerpt: cut(best.line, terms),
                    command: whole,
                    words: terms,
                };
            });
}

function bestLine(text: string, words: readonly string[]): { line: string; score: number } {
    let best = { line: "", score: -1 };
    for (const line of text.split("\n")) {
        const lower = line.toLowerCase();
        const score = words.filter(word => lower.includes(word)).length;
        if (score > best.score && line.trim() !== "") best = { line: line.trim(), score };
    }
    return best;
}

const LONGEST = 150;

/** Keeps the first of the words in sight. */
function cut(line: string, words: readonly string[]): string {
    if (line.length <= LONGEST) return line;
    const lower = line.toLowerCase();
    const at = Math.min(...words.map(word => lower.indexOf(word)).filter(place => place >= 0), line.length);
    const from = at < LONGEST - 30 || at === line.length ? 0 : line.lastIndexOf(" ", at - 40) + 1;
    const end = line.lastIndexOf(" ", from + LONGEST);
    const to = end > from ? end : from + LONGEST;
    return `${from > 0 ? "… " : ""}${line.slice(from, to)}${to < line.length ? " …" : ""}`;
}
