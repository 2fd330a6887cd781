/** Searches the lessons' words. MiniSearch is loaded with this file, which the page requests when somebody first searches. */
import type { SearchText } from "../../../course/format/search-texts";
import { Ranking, Vocabulary, wordsOf } from "../../../shared/text/ranking";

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

/** Whoever types the start of a command wants a step that runs it. */
const COMMAND = 5;

const isSame = (title: string, query: string): boolean => title.toLowerCase() === query.trim().toLowerCase();

const SYNONYMS = [
    "kubernetes k8s",
    "postgresql postgres",
    "database db",
    "environment env",
    "folder directory dir",
    "remove delete rm",
    "memory ram",
    "repository repo",
    "javascript js",
    "configuration config setting",
].map(group => group.split(" "));

/** Of the best result's score. Below it are texts that share only a common word with the query. */
const LEAST_SCORE = 0.03;

export type Find = (query: string) => Found[];

export function createFind(texts: readonly SearchText[]): Find {
    const titles = new Map(texts.filter(one => one.step === undefined).map(one => [one.lesson, one.title]));
    const vocabulary = new Vocabulary(
        texts.map(({ title, text, commands }) => `${title} ${text} ${commands}`),
        SYNONYMS,
    );
    const documents = texts.map(text => ({ ...text, of: titles.get(text.lesson) ?? "" }));
    const ranking = new Ranking(documents, { title: 5, commands: 2, of: 1.5, text: 1 }, vocabulary);
    return query => {
        const readings = vocabulary.read(query);
        // a sentence can do without a word that the course lacks, but one of two keywords is the subject
        if (wordsOf(query).length <= 2 && readings.some(({ size }) => size === 0)) return [];
        const isTyped = (line: string): boolean => {
            const stems = wordsOf(line).map(word => vocabulary.stemOf(word));
            return readings.length > 1 && readings.every((one, at) => one.has(stems[at] ?? ""));
        };
        const boostOf = ({ title, commands }: SearchText): number =>
            isSame(title, query) ? EXACT_TITLE : commands.split("\n").some(isTyped) ? COMMAND : 1;
        const ranked = ranking
            .rank(readings)
            .filter(({ score }) => score >= LEAST_SCORE)
            .map(one => ({ ...one, score: one.score * boostOf(texts[one.id]!) }))
            .sort((one, other) => other.score - one.score);
        // each lesson's best text first, so that one lesson does not fill the list
        const firsts = new Set(new Map(ranked.toReversed().map(one => [texts[one.id]!.lesson, one])).values());
        return [...ranked.filter(one => firsts.has(one)), ...ranked.filter(one => !firsts.has(one))]
            .slice(0, MOST)
            .map(({ id, words: matching }) => {
                const { lesson, step, title, of, text, commands } = documents[id]!;
                const present = new Set(wordsOf(`${title} ${text} ${commands}`));
                const words = [...new Set(matching)].filter(word => present.has(word));
                const command = bestLine(commands, words);
                const stems = wordsOf(command.line).map(word => vocabulary.stemOf(word));
                const whole = readings.every(one => stems.some(stem => one.has(stem)));
                const best = whole ? command : bestLine(text, words);
                return { lesson, step, title, of, excerpt: cut(best.line, words), command: whole, words };
            });
    };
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
