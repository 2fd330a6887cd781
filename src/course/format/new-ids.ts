/** Ids for what an author has only given a title. Progress is stored under them, so different things must not share one. */
import { sha256 } from "@noble/hashes/sha2.js";
import { encodeText, toHex } from "../../shared/bytes/bytes";

const LONGEST_STEM = 40;

const unaccented = (title: string): string => title.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

/** The title's Latin words and numbers, as many whole ones as fit; "" if it has none. */
function stemOf(title: string): string {
    const words = unaccented(title)
        .replace(/[^a-z0-9]+/g, "-")
        .replace(/^-|-$/g, "");
    return words.length <= LONGEST_STEM ? words : words.slice(0, LONGEST_STEM).replace(/-[^-]*$/, "");
}

/**
 * For a part, a lesson or a step: "Run a container!" gives "run-a-container". Letters that an id cannot have become a
 * hash of the title, so that a step does not take over the id, and the passes, of a deleted one.
 */
export function idFrom(title: string, fallback: string, isTaken: (id: string) => boolean = () => false): string {
    const losesLetters = /(?![a-z0-9])[\p{L}\p{N}]/u.test(unaccented(title));
    const hash = losesLetters ? `-${toHex(sha256(encodeText(title.trim().normalize()))).slice(0, 6)}` : "";
    const stem = (stemOf(title) || fallback) + hash;
    let id = stem;
    for (let number = 2; isTaken(id); number++) id = `${stem}-${number}`;
    return id;
}

/** With a random ending, since two authors may choose the same title. */
export const newCourseId = (title: string): string =>
    `${stemOf(title) || "course"}-${toHex(crypto.getRandomValues(new Uint8Array(4)))}`;
