/**
 * The rules of a .dockerignore file, as Docker applies them: https://docs.docker.com/build/concepts/context/#dockerignore-files.
 * Nothing backtracks: a match takes time in proportion to the length of the pattern times that of the path.
 */
import { cleanPath } from "../../inspect/paths";

/** "name": any text within one name (`*`); "folders": any number of whole folders; "anything": any text. */
type Token = "name" | "folders" | "anything" | ((character: string) => boolean);

export interface Rule {
    /** Counts from 1. */
    line: number;
    text: string;
    /** It begins with `!`. */
    isException: boolean;
    /** undefined if Docker rejects the pattern. */
    tokens: Token[] | undefined;
}

export function parseRules(content: string): Rule[] {
    return content
        .replace(/^\uFEFF/, "")
        .split("\n")
        .flatMap((written, index): Rule[] => {
            const text = written.trim();
            if (text === "" || written.startsWith("#")) return [];
            const isException = text.startsWith("!");
            const pattern = text.slice(isException ? 1 : 0).trim();
            const tokens = pattern === "" ? undefined : tokensOf([...cleanPath(pattern).replace(/^\/(?=.)/, "")]);
            return [{ line: index + 1, text, isException, tokens }];
        });
}

/** The last rule that matches the path or a folder above it. */
export function decidingRule(rules: readonly Rule[], path: string): Rule | undefined {
    const characters = [...cleanPath(path).replace(/^\//, "")];
    return rules.findLast(({ tokens }) => tokens !== undefined && matches(tokens, characters));
}

function tokensOf(pattern: readonly string[]): Token[] | undefined {
    const tokens: Token[] = [];
    for (let at = 0; at < pattern.length;) {
        const character = pattern[at++]!;
        if (character === "*" && pattern[at] === "*") {
            const hasSlash = pattern[++at] === "/";
            // Docker reads `**.log` as a suffix, but only at the start and before plain text
            const isSuffix = at === 2 && !hasSlash && !/[*?[\]\\]/.test(pattern.slice(2).join(""));
            if (hasSlash) at++;
            tokens.push(isSuffix || at === pattern.length ? "anything" : "folders");
        } else if (character === "*") tokens.push("name");
        else if (character === "?") tokens.push(one => one !== "/");
        else if (character === "[") {
            const found = classAt(pattern, at);
            if (!found) return undefined;
            tokens.push(found.test);
            at = found.end;
        } else {
            const literal = character === "\\" ? pattern[at++] : character;
            if (literal === undefined) return undefined;
            tokens.push(one => one === literal);
        }
    }
    return tokens;
}

/** `[a-c]` or `[^a-c]`, from after its bracket. */
function classAt(
    pattern: readonly string[],
    start: number,
): { test: (one: string) => boolean; end: number } | undefined {
    const isNegated = pattern[start] === "^";
    let at = isNegated ? start + 1 : start;
    const next = (): string | undefined => {
        const character = pattern[at++];
        return character === "\\" ? pattern[at++] : character === "-" || character === "]" ? undefined : character;
    };
    const ranges: [string, string][] = [];
    do {
        const low = next();
        let high = low;
        if (pattern[at] === "-") {
            at++;
            high = next();
        }
        if (low === undefined || high === undefined) return undefined;
        ranges.push([low, high]);
    } while (pattern[at] !== "]");
    return { test: one => ranges.some(([low, high]) => low <= one && one <= high) !== isNegated, end: at + 1 };
}

function matches(tokens: readonly Token[], path: readonly string[]): boolean {
    /** For each length: whether the tokens so far match that much of the path. */
    let reached = Array.from({ length: path.length + 1 }, (_, length) => length === 0);
    for (const token of tokens) {
        const before = reached;
        let isOpen = false;
        reached = before.map((isReached, length) => {
            const last = path[length - 1];
            if (typeof token === "function") return last !== undefined && before[length - 1]! && token(last);
            isOpen = isReached || (isOpen && (token !== "name" || last !== "/"));
            return token === "folders" ? isReached || (isOpen && last === "/") : isOpen;
        });
        if (!reached.includes(true)) return false;
    }
    return reached.some((isReached, length) => isReached && (length === path.length || path[length] === "/"));
}
