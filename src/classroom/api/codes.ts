/** The codes that people type, and the links that carry them. */
import { toHex } from "../../shared/bytes/bytes";

/** Crockford's base 32: five bits a character, without the letters that look like digits. */
const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/** Characters: 50 and 60 bits. With `LIMITS.codesPerSecond`, these decide how long guessing takes. */
export const JOIN_CODE_LENGTH = 10;
export const PERSONAL_CODE_LENGTH = 12;

/** One character for each random byte. */
export const codeFrom = (bytes: Uint8Array): string => Array.from(bytes, byte => ALPHABET[byte % 32]).join("");

/** Ignores case, spaces and hyphens, and reads O as 0, and I and L as 1. */
export const normalizeCode = (typed: string): string =>
    typed
        .normalize("NFKC")
        .toUpperCase()
        .replace(/[\s\p{Pd}]/gu, "")
        .replace(/O/g, "0")
        .replace(/[IL]/g, "1");

/** "7K2QM-9XWTB" for a join code, "7K2Q-M9XW-TB4D" for a personal code. */
export const formatCode = (code: string): string =>
    code.match(code.length === JOIN_CODE_LENGTH ? /.{5}/g : /.{1,4}/g)?.join("-") ?? "";

/** 128 random bits in hex: a browser's token, a report's id, the instructor's secret. */
export const randomToken = (): string => toHex(crypto.getRandomValues(new Uint8Array(16)));

/** What the QR code holds. `address` ends in a slash. */
export const joinLink = (address: string, joinCode: string): string => `${address}?join=${joinCode}`;

/** `search`: as `location.search`. */
export const joinCodeIn = (search: string): string | undefined => new URLSearchParams(search).get("join") ?? undefined;

/** Browsers do not send the fragment, so the secret is in no log or Referer header. */
export const boardLink = (address: string, secret: string, classId?: string): string =>
    `${address}board.html#secret=${secret}${classId === undefined ? "" : `&class=${classId}`}`;

/** `hash`: as `location.hash`. */
export const secretIn = (hash: string): string | undefined =>
    new URLSearchParams(hash.replace(/^#/, "")).get("secret") ?? undefined;
