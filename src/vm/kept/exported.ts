/** Several files as one, for a point that goes to another computer: a line that says what it is, their names and sizes, and their bytes. */
import * as v from "valibot";
import { decodeText, type Bytes } from "../../base/bytes";
import { notAPoint, pointFileNewer } from "../errors";

const VERSION = 1;
const FIRST_LINE = `Drydock: a kept machine, form ${VERSION}\n`;
const ANY_FIRST_LINE = /^Drydock: a kept machine, form (\d{1,6})\n/;
const FIRST_LINE_BYTES = 64;

const list = v.array(v.tuple([v.string(), v.pipe(v.number(), v.integer(), v.minValue(0))]));

export type NamedFile = [name: string, bytes: Bytes];

export function exportFiles(files: readonly NamedFile[]): Blob {
    const sizes = JSON.stringify(files.map(([name, { byteLength }]) => [name, byteLength]));
    return new Blob([FIRST_LINE, sizes, "\n", ...files.map(([, bytes]) => bytes)]);
}

/** Rejects with "point.not-a-point" or "point.newer". */
export async function importFiles(exported: Blob): Promise<NamedFile[]> {
    const all = new Uint8Array(await exported.arrayBuffer());
    const [line = "", version] = ANY_FIRST_LINE.exec(decodeText(all.subarray(0, FIRST_LINE_BYTES))) ?? [];
    if (Number(version) > VERSION) throw pointFileNewer();
    const sizesAt = line.length;
    const sizesEnd = all.indexOf(10, sizesAt);
    if (line !== FIRST_LINE || sizesEnd < 0) throw notAPoint();
    let sizes;
    try {
        sizes = v.parse(list, JSON.parse(decodeText(all.subarray(sizesAt, sizesEnd))));
    } catch (thrown) {
        throw notAPoint(thrown);
    }
    let at = sizesEnd + 1;
    return sizes.map(([name, size]) => [name, all.slice(at, (at += size))]);
}
