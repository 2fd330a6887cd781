/** The files in a zip, one at a time. Nothing is extracted to disk, so their names cannot do harm. */
import { buffer } from "node:stream/consumers";
import yauzl, { type Options } from "yauzl";
import { zipName } from "../../../shared/bytes/zip-name";
import { hostLanguages } from "../../../shared/node/host-languages";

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

const OPTIONS: Options = { decodeStrings: false, autoClose: false, validateEntrySizes: true };

/** Throws yauzl's errors if the zip's directory is damaged. */
export async function* zipEntries(source: ZipSource): AsyncGenerator<ZipEntry> {
    // yauzl passes the path on to fs.open, which also takes bytes
    const zip = await ("place" in source
        ? yauzl.openPromise(source.place as string, OPTIONS)
        : yauzl.fromBufferPromise(source.bytes, OPTIONS));
    try {
        for await (const entry of zip.eachEntry()) {
            const { name } = zipName(entry.fileName as unknown as Buffer, hostLanguages());
            const read = async () => {
                if (entry.isEncrypted()) throw new Error("it is protected by a password");
                return buffer(await zip.openReadStreamPromise(entry));
            };
            if (!name.endsWith("/")) yield { name, size: entry.uncompressedSize, read };
        }
    } finally {
        zip.close();
    }
}
