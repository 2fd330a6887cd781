import { toHex } from "../../../shared/bytes/bytes";
import type { KeptValues } from "../../../shared/storage/saved-values";

/** A number kept by this browser: the same student gets the same values. `elsewhere`: theirs from another computer. */
export function studentSeed(kept: KeptValues, elsewhere?: string): string {
    const known = kept.read("drydock.student", "number that chooses your values", text => {
        if (!/^[0-9a-f]{16}$/.test(text)) throw new TypeError(`${JSON.stringify(text)} is no seed`);
        return text;
    });
    if (known) return known;
    const seed = elsewhere ?? toHex(crypto.getRandomValues(new Uint8Array(8)));
    setStudentSeed(kept, seed);
    return seed;
}

export const setStudentSeed = (kept: KeptValues, seed: string): void => kept.write("drydock.student", seed);
