/** The name of an entry in a zip, whose encoding the zip often does not state. */

/** Bytes 0x80 to 0xff of code page 850, in which Windows writes names in Western Europe. The US one has the same letters. */
const DOS =
    "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐" +
    "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0";

/** The code pages of other languages that TextDecoder knows. */
const CODE_PAGES: readonly [language: RegExp, encoding: string][] = [
    [/^ja\b/i, "shift_jis"],
    [/^ko\b/i, "euc-kr"],
    [/^zh-(tw|hk|mo|hant)\b/i, "big5"],
    [/^zh\b/i, "gbk"],
    [/^(ru|uk|be|bg)\b/i, "ibm866"],
];

/**
 * With "/" between its parts. UTF-8 comes first, because macOS writes it without saying so. Otherwise the encoding is
 * `guessed` from the reader's `languages`, such as "ja-JP".
 */
export function zipName(raw: Uint8Array, languages: readonly string[] = []): { name: string; guessed: boolean } {
    const exact = decoded(raw, "utf-8");
    const [local] = languages.flatMap(language => CODE_PAGES.find(([pattern]) => pattern.test(language))?.[1] ?? []);
    const name =
        exact ??
        (local && decoded(raw, local)) ??
        Array.from(raw, byte => (byte < 0x80 ? String.fromCharCode(byte) : DOS[byte - 0x80])).join("");
    // only now: in Shift JIS, the second byte of a character may be that of a backslash
    return { name: name.replaceAll("\\", "/"), guessed: exact === undefined };
}

function decoded(raw: Uint8Array, encoding: string): string | undefined {
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(raw);
    } catch {
        return undefined; // not in this encoding
    }
}
