/** Text in the encodings that spreadsheets save, and back into the same encoding. */
import { isUtf8 } from "node:buffer";
import { encodeText, type Bytes } from "../../../shared/bytes/bytes";

export interface Encoding {
    name: "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";
    bom: boolean;
}

/** Bytes 0x80 to 0x9f of Windows-1252. Some versions of Node decode that encoding as Latin-1, which lacks them. */
const WINDOWS = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";
const CHARACTERS = Array.from({ length: 256 }, (_, byte) => WINDOWS[byte - 0x80] ?? String.fromCharCode(byte));
const BYTES = new Map(CHARACTERS.map((character, byte) => [character, byte]));

const BOM = "\ufeff";

export function decode(bytes: Uint8Array): { text: string; encoding: Encoding } {
    const name = detect(bytes);
    const buffer = Buffer.from(name === "utf-16be" ? bytes.subarray(0, bytes.length & ~1) : bytes);
    const text =
        name === "windows-1252"
            ? Array.from(bytes, byte => CHARACTERS[byte]).join("")
            : name === "utf-8"
              ? buffer.toString("utf8")
              : (name === "utf-16be" ? buffer.swap16() : buffer).toString("utf16le");
    return { text: text.replace(/^\ufeff+/, ""), encoding: { name, bom: text.startsWith(BOM) } };
}

function detect(bytes: Uint8Array): Encoding["name"] {
    if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
    if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
    if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return "utf-8";
    // UTF-16 without a BOM: separators, digits and Latin letters have a zero in every other byte
    const zeros = [0, 1].map(side => bytes.filter((byte, at) => byte === 0 && at % 2 === side).length);
    if (zeros[1]! > 4 * zeros[0]! && zeros[1]! > bytes.length / 16) return "utf-16le";
    if (zeros[0]! > 4 * zeros[1]! && zeros[0]! > bytes.length / 16) return "utf-16be";
    return isUtf8(bytes) ? "utf-8" : "windows-1252";
}

/** What other code pages look like when they are read as Windows-1252. */
const MISREAD = [
    // other scripts: "Èâàí" for Иван
    /[^\0-\x7f]{4}/,
    // letters that become symbols: "Micha³" for Michał
    /[\x80-\x9f€‚ƒ†‡ˆ‰‹›•˜™¡-©¬®-³µ¶¸¹¼-¿×÷]/,
    // Mac Roman, and UTF-8 in a mixed file: "JosŽ", "MŸller" and "JosÃ©" for José and Müller
    /[a-z][ŠŽŸŒÃÂ]|[A-Z][ŠŽŸŒÃÂ][a-z]/,
];

/** Windows-1252 is a guess: any bytes are valid in it. */
export const isMisread = (name: string, encoding: Encoding): boolean =>
    encoding.name === "windows-1252" && MISREAD.some(pattern => pattern.test(name));

/** Text that Windows-1252 cannot hold becomes UTF-8 with a BOM, which spreadsheets recognise. */
export function encode(text: string, { name, bom }: Encoding): Bytes {
    if (name === "windows-1252") {
        const bytes = Array.from(text, character => BYTES.get(character));
        return bytes.every(byte => byte !== undefined) ? Uint8Array.from(bytes) : encodeText(BOM + text);
    }
    const whole = bom ? BOM + text : text;
    if (name === "utf-8") return encodeText(whole);
    const buffer = Buffer.from(whole, "utf16le");
    return Uint8Array.from(name === "utf-16be" ? buffer.swap16() : buffer);
}
