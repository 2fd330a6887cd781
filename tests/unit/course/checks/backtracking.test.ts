import { expect, test } from "vitest";
import { Matcher } from "../../../../src/course/checks/patterns/matcher";

let seed = 1;
function pick<T>(options: readonly T[]): T {
    seed = (Math.imul(seed, 1_103_515_245) + 12_345) >>> 0;
    return options[(seed >>> 16) % options.length]!;
}

const atoms = ["a", "a", "b", "b", ".", "[ab]", "[^a]", "[^]", "[]", "[(\\]]", "\\w", "\\s", "\\n", "\\u0061", "\\x62"];
const oddities = ["^", "$", "\\b", "\\B", "\\1", "\\2", "\\k<n>", "\\141", "\\8", "\\c", "\\cJ", "{", "]", "|", "|"];
const openers = ["(", "(", "(?:", "(?=", "(?!", "(?<=", "(?<!", "(?<n>"];
const quantifiers = ["", "", "", "", "*", "+", "?", "*?", "+?", "??", "{2}", "{1,}", "{0,2}", "{1,2}?"];

function expression(depth: number): string {
    const term = (): string => {
        const kind = pick(depth > 0 ? ["atom", "oddity", "group", "group"] : ["atom", "atom", "oddity"]);
        if (kind === "oddity") return pick(oddities);
        return (kind === "atom" ? pick(atoms) : `${pick(openers)}${expression(depth - 1)})`) + pick(quantifiers);
    };
    return Array.from({ length: pick([1, 2, 3]) }, term).join("");
}

function builtIn(source: string): RegExp | undefined {
    try {
        return new RegExp(source, "m");
    } catch {
        return undefined; // the test expects the matcher to refuse it, too
    }
}

test("the backtracking matcher agrees with JavaScript's own on generated expressions", () => {
    const texts = ["", "a", "ab", "aab", "abab", "ba\nab", "b a", "aaaa", "\\c{]8(", "abba\n"];
    const outcomes = { true: 0, false: 0 };
    for (let round = 0; round < 3_000; round++) {
        const source = expression(2);
        const own = builtIn(source);
        if (!own) {
            expect(() => new Matcher(source, 1), source).toThrow(SyntaxError);
            continue;
        }
        const matcher = new Matcher(source, 1_000_000);
        const expected = texts.map(text => own.test(text));
        expect(
            texts.map(text => matcher.test(text)),
            source,
        ).toEqual(expected);
        for (const one of expected) outcomes[`${one}`]++;
    }
    expect(Math.min(outcomes.true, outcomes.false)).toBeGreaterThan(5_000);
}, 60_000);

test("the step limit holds for all texts together", () => {
    const matcher = new Matcher("(?=a)b", 1_000);
    const results = Array.from({ length: 100 }, () => matcher.test("aaaa"));
    expect([results[0], results.at(-1)]).toEqual([false, undefined]);
});
