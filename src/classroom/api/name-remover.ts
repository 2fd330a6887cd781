/** Words of checks and of everyday English that are also parts of names, as in Pham The Anh or Kim In-su. */
const COMMON_WORDS =
    `an and are as at be by do go has he if in is it me my no not of on one or so the to up us was we yes
    bin container dev docker file host image key log long name network new page ping port run service su volume web`.split(
        /\s+/,
    );

export const wordsIn = (text: string): string[] => text.normalize("NFC").match(/[\p{L}\p{M}]{2,}/gu) ?? [];

/**
 * Returns a function that replaces these names, and each part of one, with "…". A part that is also a common word, or
 * one of `lessonWords` (in lower case), identifies nobody, and is replaced only within the whole name.
 */
export function removerOf(names: readonly string[], lessonWords: readonly string[] = []): (text: string) => string {
    const ordinary = new Set([...COMMON_WORDS, ...lessonWords]);
    const patterns = names.map(wordsIn).flatMap(parts => {
        const telling = parts.filter(part => !ordinary.has(part.toLowerCase()));
        return parts.length > 1 && telling.length < parts.length ? [parts.join("[\\s._-]+"), ...telling] : telling;
    });
    if (patterns.length === 0) return text => text;
    const longestFirst = [...new Set(patterns)].sort((one, other) => other.length - one.length);
    // scripts without letter case may have no spaces between words
    const pattern = new RegExp(`(?<!\\p{LC})(?:${longestFirst.join("|")})(?!\\p{LC})`, "giu");
    const known = new Map<string, string>();
    return text => {
        if (!known.has(text)) known.set(text, text.normalize("NFC").replace(pattern, "…"));
        return known.get(text)!;
    };
}
