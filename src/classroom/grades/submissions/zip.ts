/** The files in a zip, one at a time. Nothing is extracted to disk, so their names cannot do harm. */
import { buffer } from "node:stream/consumers";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import yauzl, { type Entry, type Options, type ZipFile } from "yauzl";
import { zipName } from "../../../shared/bytes/zip-name";

export interface ZipEntry {
    /** With "/" between its parts. */
    name: string;
    /** Bytes; `read` rejects as soon as there are more. */
    size: number;
    read: () => Promise<Buffer>;
}

/** A path on disk; as bytes if it is not UTF-8, because no string names such a file. */
export type Place = string | Buffer;

export type ZipSource = { place: Place } | { bytes: Buffer };

const OPTIONS: Options = { lazyEntries: true, decodeStrings: false, autoClose: false, validateEntrySizes: true };

/** Throws yauzl's errors if the zip's directory is damaged. */
export async function* zipEntries(source: ZipSource): AsyncGenerator<ZipEntry> {
    // yauzl passes the path on to fs.open, which also takes bytes
    const zip = await ("place" in source
        ? promisify<string, Options, ZipFile>(yauzl.open)(source.place as string, OPTIONS)
        : promisify<Buffer, Options, ZipFile>(yauzl.fromBuffer)(source.bytes, OPTIONS));
    const open = promisify<Entry, Readable>(zip.openReadStream.bind(zip));
    let waiting: { resolve(entry?: Entry): void; reject(error: unknown): void } | undefined;
    zip.on("entry", (entry: Entry) => waiting?.resolve(entry));
    zip.on("end", () => waiting?.resolve());
    zip.on("error", error => waiting?.reject(error));
    try {
        for (;;) {
            const entry = await new Promise<Entry | undefined>((resolve, reject) => {
                waiting = { resolve, reject };
                zip.readEntry();
            });
            if (!entry) return;
            const { name } = zipName(entry.fileName as unknown as Buffer);
            const read = async () => {
                if (entry.isEncrypted()) throw new Error("it is protected by a password");
                return buffer(await open(entry));
            };
            if (!name.endsWith("/")) yield { name, size: entry.uncompressedSize, read };
        }
    } finally {
        zip.close();
    }
}
