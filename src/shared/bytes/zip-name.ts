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

/** GB 2312, the part of GBK that everyday Chinese needs, as one character for each byte. */
const CHINESE_BYTES = /^([ -~]|[\xa1-\xf7][\xa1-\xfe])*$/;

/** What no Western name has: box drawing, symbols, or four accented letters in a row. */
const GARBLED = /[^\p{L} -~]|[^ -~]{4}/u;

/**
 * With "/" between its parts. UTF-8 comes first, because macOS writes it without saying so. Otherwise the encoding is
 * `guessed` from the reader's `languages`, such as "ja-JP". Names from a Chinese Windows are recognised without that,
 * since whoever marks a zip need not share its author's language.
 */
export function zipName(raw: Uint8Array, languages: readonly string[]): { name: string; guessed: boolean } {
    const exact = decoded(raw, "utf-8");
    const [local] = languages.flatMap(language => CODE_PAGES.find(([pattern]) => pattern.test(language))?.[1] ?? []);
    const name = exact ?? (local && decoded(raw, local)) ?? westernOrChinese(raw);
    // only now: in Shift JIS, the second byte of a character may be that of a backslash
    return { name: name.replaceAll("\\", "/"), guessed: exact === undefined };
}

function westernOrChinese(raw: Uint8Array): string {
    const bytes = Array.from(raw, byte => String.fromCharCode(byte)).join("");
    const western = bytes.replace(/[\x80-\xff]/g, byte => DOS[byte.charCodeAt(0) - 0x80]!);
    return (GARBLED.test(western) && CHINESE_BYTES.test(bytes) && decoded(raw, "gbk")) || western;
}

function decoded(raw: Uint8Array, encoding: string): string | undefined {
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(raw);
    } catch {
        return undefined; // not in this encoding
    }
}
