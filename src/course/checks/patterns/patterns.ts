/**
 * The regular expressions of lessons. The author of a lesson must not be able to hang the page, and with the browser's
 * own expressions `(a+)+$` takes longer than anybody lives. RE2's take a time that grows with the text and with the
 * expression, and no more. What only JavaScript's syntax has, which lessons may use too, runs with a step limit.
 */
import { DrydockError, messageOf } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { Matcher } from "./matcher";
import { loadPart } from "../part";

/** Compiled. */
export interface Pattern {
    /** Whether it matches somewhere in `text`, or in the part of it that may be searched. Throws "checks.slow-pattern". */
    test(text: string): boolean;
    /** Why RE2 refuses it, if it runs by backtracking. */
    readonly notLinear?: string;
}

/** Instructions that an expression may compile to: `[ab]{400}` compiles to some four hundred. */
export const LARGEST_PATTERN = 500;

/**
 * An expression's instructions times the text's characters. The worst case found takes a second for this many on a busy
 * computer; an ordinary expression, of 20 instructions, searches the first 200,000 characters and takes some
 * milliseconds.
 */
const MOST_STEPS = 4_000_000;

/** Characters of an expression that RE2 is given: it compiles before the size can be known. */
const LONGEST_PATTERN = 1_000;

/** For a backtracking expression: the characters searched, and its steps in one check. */
const BACKTRACKING = { characters: 200_000, steps: 4_000_000 };

type Engine = typeof import("re2js");

/** Loaded with the first expression: 46 KB over the network that the start does not need. */
const loadEngine = (): Promise<Engine> => loadPart(import("re2js"));

/**
 * `^` and `$` match at the ends of a line. Rejects with "checks.bad-pattern", which `lint` reports before a student
 * sees it, or "checks.unreachable".
 */
export async function toPattern(source: string): Promise<Pattern> {
    return compilePattern(await loadEngine(), source);
}

/** Throws "checks.bad-pattern". */
export function compilePattern({ RE2JS }: Engine, source: string): Pattern {
    if (source.length > LONGEST_PATTERN) return backtracking(source, `it has more than ${LONGEST_PATTERN} characters`);
    let compiled;
    try {
        compiled = RE2JS.compile(source, RE2JS.MULTILINE);
    } catch (thrown) {
        return backtracking(source, whatIsWrong(source, messageOf(thrown)));
    }
    const size = compiled.programSize();
    if (size > LARGEST_PATTERN)
        return backtracking(source, `it is too large: ${size} instructions, where ${LARGEST_PATTERN} are the most`);
    const characters = Math.floor(MOST_STEPS / size);
    return { test: text => compiled.test(beginningOf(text, characters)) };
}

/** `notLinear`: why RE2 refuses it. */
function backtracking(source: string, notLinear: string): Pattern {
    let matcher: Matcher;
    try {
        matcher = new Matcher(source, BACKTRACKING.steps);
    } catch (thrown) {
        throw badPattern(source, notLinear, thrown);
    }
    return {
        notLinear,
        test(text) {
            const found = matcher.test(beginningOf(text, BACKTRACKING.characters));
            if (found !== undefined) return found;
            throw new DrydockError(
                "checks.slow-pattern",
                msg("The regular expression {pattern} takes too many steps on this text.", { pattern: source }),
                msg("Tell the lesson's author."),
            );
        },
    };
}

/**
 * Whole lines, since `$` must not match where the text was cut; if it is a single long line, a character stands for the
 * rest.
 */
function beginningOf(text: string, characters: number): string {
    if (text.length <= characters) return text;
    const lastLine = text.lastIndexOf("\n", characters);
    return lastLine < 0 ? `${text.slice(0, characters)}…` : text.slice(0, lastLine);
}

const badPattern = (source: string, why: string, cause?: unknown) =>
    new DrydockError(
        "checks.bad-pattern",
        msg("The regular expression {pattern} cannot be used: {reason}.", { pattern: source, reason: why }),
        msg("Tell the lesson's author."),
        {
            cause,
        },
    );

/** What authors are likely to try, explained in words; otherwise the engine's own message is used. */
const foreign: [found: RegExp, words: string][] = [
    [/\(\?<?[=!]/, "look-ahead and look-behind, (?=...), (?!...), (?<=...), (?<!...), do not exist in RE2"],
    [/\\[1-9]|\\k</, "back-references, \\1 or \\k<name>, do not exist in RE2"],
    [/\\u[0-9a-fA-F]{4}/, "\\u0041 is written \\x{0041} in RE2"],
    [/\[\^?\]/, "an empty class, [] or [^], does not exist in RE2; any character is [\\s\\S]"],
];

function whatIsWrong(source: string, said: string): string {
    const known = foreign.find(([found]) => found.test(source));
    return known ? known[1] : said.replace(/^error parsing regexp: /, "");
}
