/** Several files as one, for a point that goes to another computer: a line that says what it is, their names and sizes, and their bytes. */
import * as v from "valibot";
import { concatBytes, decodeText, type Bytes } from "../../../shared/bytes/bytes";
import { notAPoint, pointFileNewer } from "../../errors";

const VERSION = 1;
const FIRST_LINE = `Drydock: a kept machine, form ${VERSION}\n`;
const ANY_FIRST_LINE = /^Drydock: a kept machine, form (\d{1,6})\n/;
const FIRST_LINE_BYTES = 64;
/** Room for the names of 25,000 packs. */
const MOST_HEADER_BYTES = 2 ** 20;

const list = v.array(v.tuple([v.string(), v.pipe(v.number(), v.integer(), v.minValue(0))]));

export type NamedFile = [name: string, bytes: Bytes];

export function exportFiles(files: readonly NamedFile[]): Blob {
    const sizes = JSON.stringify(files.map(([name, { byteLength }]) => [name, byteLength]));
    return new Blob([FIRST_LINE, sizes, "\n", ...files.map(([, bytes]) => bytes)]);
}

/** Rejects with "point.not-a-point" or "point.newer". */
export const importFiles = (exported: Blob): Promise<NamedFile[]> => readFiles(exported.stream());

/** As `importFiles`. Each byte is copied once: a cluster's checkpoint has hundreds of megabytes. */
export async function readFiles(stream: ReadableStream<Uint8Array>): Promise<NamedFile[]> {
    const reader = stream.getReader();
    let unread: Uint8Array = new Uint8Array();
    /** Shorter if the stream ends first. */
    async function fill(bytes: Bytes): Promise<Bytes> {
        for (let at = 0; ;) {
            const part = unread.subarray(0, bytes.length - at);
            bytes.set(part, at);
            at += part.length;
            unread = unread.subarray(part.length);
            if (at === bytes.length) return bytes;
            const { done, value } = await reader.read();
            if (done) return bytes.slice(0, at);
            unread = value;
        }
    }
    const start = await fill(new Uint8Array(MOST_HEADER_BYTES));
    const { files, end } = readHeader(start);
    unread = concatBytes([start.subarray(end), unread]);
    for (const file of files) file[1] = await fill(file[1]);
    // a browser may not cache a response that was not read to its end
    await reader.read();
    return files;
}

/** The files, still empty, and where their bytes begin. */
function readHeader(start: Bytes): { files: NamedFile[]; end: number } {
    const [line = "", version] = ANY_FIRST_LINE.exec(decodeText(start.subarray(0, FIRST_LINE_BYTES))) ?? [];
    if (Number(version) > VERSION) throw pointFileNewer();
    const end = start.indexOf(10, line.length) + 1;
    if (line !== FIRST_LINE || end === 0) throw notAPoint();
    try {
        const sizes = v.parse(list, JSON.parse(decodeText(start.subarray(line.length, end))));
        return { files: sizes.map(([name, size]) => [name, new Uint8Array(size)]), end };
    } catch (thrown) {
        throw notAPoint(thrown);
    }
}
