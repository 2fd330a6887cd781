/** Names and ids in forms that can be compared, however they were typed. */

/** Letters that Unicode does not decompose into a base letter and an accent. */
const PLAIN: Record<string, string> = { ß: "ss", ø: "o", ł: "l", đ: "d", ð: "d", þ: "th", æ: "ae", œ: "oe", ı: "i" };

/** Lower case, without punctuation or invisible characters. */
export const words = (text: string): string[] =>
    text
        .normalize("NFKC")
        .replace(/\p{Cf}/gu, "")
        .toLowerCase()
        .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** As `words`, and without the accents of Latin, Greek and Cyrillic letters. */
export const foldWords = (text: string): string[] =>
    words(text).map(word =>
        word
            .normalize("NFD")
            .replace(/[\u0300-\u036f]/g, "")
            .replace(/[ßøłđðþæœı]/g, letter => PLAIN[letter]!),
    );

/** Equal for "Jane Doe", "DOE, Jane" and "Doe Jane". */
export const nameKey = (name: string): string => foldWords(name).sort().join(" ");

/** Letters and digits only, which is all that every LMS keeps of a name in a file name. */
export const lettersOf = (name: string): string => foldWords(name).join("");

/** As `lettersOf`, beginning with each word in turn: "janedoe" and "doejane". */
export function spellingsOf(name: string): string[] {
    const parts = foldWords(name).slice(0, 12);
    return parts.map((_, at) => [...parts.slice(at), ...parts.slice(0, at)].join(""));
}

/** Equal for ids that differ in case, or in the zeros that a spreadsheet drops or adds. */
export const idKey = (id: string): string =>
    tidy(id)
        .normalize("NFKC")
        .toLowerCase()
        .replace(/^(\d+)\.0+$/, "$1")
        .replace(/^0+(?=\d+$)/, "");

/** One line without control characters or changes of direction, for a terminal, a page or a cell. */
export const tidy = (text: string): string =>
    text
        .normalize("NFC")
        .replace(/[\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, "")
        .replace(/[\p{Cc}\s]+/gu, " ")
        .trim();
