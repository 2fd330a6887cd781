/** Zips as other programs write them. */
import { zipSync, type Zippable, type ZipOptions } from "fflate";
import { encodeText } from "../../../../../src/shared/bytes/bytes";

export const unix = (mode: number): ZipOptions => ({ os: 3, attrs: mode * 2 ** 16 });

export type Contents = Record<string, string | Uint8Array | [string | Uint8Array, ZipOptions]>;

/** An entry without options is marked as made on DOS, as Windows and GitHub mark theirs. */
export function zipOf(contents: Contents): Uint8Array {
    const entries: Zippable = {};
    for (const [name, value] of Object.entries(contents)) {
        const [content, options] = Array.isArray(value) ? value : [value, {}];
        entries[name] = [typeof content === "string" ? encodeText(content) : content, options];
    }
    return zipSync(entries);
}

export const fileOf = (bytes: Uint8Array, name = "shop.zip"): File => new File([new Uint8Array(bytes)], name);

/** Writes `bytes` over each occurrence of the ASCII text `mark`, which has as many. */
export function overwritten(zip: Uint8Array, mark: string, bytes: readonly number[]): Uint8Array {
    const [copy, wanted] = [zip.slice(), encodeText(mark)];
    for (let at = 0; at < copy.length; at++) if (wanted.every((byte, i) => copy[at + i] === byte)) copy.set(bytes, at);
    return copy;
}

/** Changes the first entry of the directory. */
export function withEntry(zip: Uint8Array, change: (entry: DataView) => void): Uint8Array {
    const copy = zip.slice();
    change(new DataView(copy.buffer, new DataView(copy.buffer).getUint32(copy.length - 6, true)));
    return copy;
}
