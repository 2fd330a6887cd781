/** Answers as people type them: with an input method's full-width characters, or on a keyboard without accents. */

/** "８０" -> "80". Not NFKC, which would also turn "2²" into "22". */
export const narrowed = (text: string): string =>
    text
        .replace(/[\uff01-\uff5e\u3000]/g, character => character.normalize("NFKC"))
        .replace(/。$/, "")
        .replaceAll("。", ".");

export const withoutAccents = (text: string): string =>
    text
        .normalize("NFD")
        .replace(/(?<=\p{Script=Latin})\p{Mn}+/gu, "")
        .normalize("NFC");

/** A range such as [à-ÿ] would become another one. */
export const patternWithoutAccents = (pattern: string): string =>
    /[^\x00-\x7f]-|-[^\x00-\x7f]/.test(pattern) ? pattern : withoutAccents(pattern);
