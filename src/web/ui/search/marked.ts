/** The text in pieces, every other one (from the second) being a word that matched. */
export function marked(text: string, words: readonly string[]): string[] {
    if (words.length === 0) return [text];
    const longestFirst = [...words].sort((one, other) => other.length - one.length);
    const pattern = longestFirst.map(word => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
    return text.split(new RegExp(`(${pattern})`, "gi"));
}
