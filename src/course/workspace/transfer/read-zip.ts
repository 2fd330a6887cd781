/**
 * The entries of a zip in the browser. fflate's own reader does not report modes, links or encryption, does not compare
 * checksums, and needs the whole zip in memory, so the directory is read here. The offsets are those of PKWARE's APPNOTE.TXT.
 */
import { Inflate } from "fflate";
import { concatBytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { zipName } from "../../../shared/bytes/zip-name";
import { msg, type Translatable } from "../../../shared/i18n/message";
import type { Incoming } from "./incoming";

const SIGNATURE = { local: 0x04034b50, entry: 0x02014b50, end: 0x06054b50, end64: 0x06064b50, locator: 0x07064b50 };
const EXTRA = { zip64: 0x0001, unicodePath: 0x7075 };
const METHOD = { stored: 0, deflate: 8 };
const TYPE = { mask: 0o170000, folder: 0o040000, link: 0o120000 };
const DOS_FOLDER = 0x10;
/** Unix and macOS, whose entries have a mode. */
const HOSTS_WITH_MODES = [3, 19];
/** In a field of four bytes: the value is in the Zip64 record. */
const IN_ZIP64 = 0xffffffff;

/** Enough for the names of a large node_modules, which is then left out. Bytes. */
const DIRECTORY_LIMIT = 32 << 20;

/** Deflate grows by a factor of 1,032 at most, so an entry that understates its size is stopped within 17 MB. Bytes. */
const PIECE = 16 << 10;

export interface ZipContent {
    entries: Incoming[];
    /** Paths whose encoding the zip does not state. */
    guessed: string[];
}

/** Where an entry's content is, and what it must come to. */
interface Packed {
    size: number;
    packedSize: number;
    offset: number;
    encrypted: boolean;
    method: number;
    checksum: number;
}

/**
 * `languages`: as in `zipName`. It and each entry's `read` reject with "transfer.damaged", "transfer.encrypted",
 * "transfer.compression" and "transfer.too-many".
 */
export async function readZip(zip: File, languages: readonly string[] = []): Promise<ZipContent> {
    const content: ZipContent = { entries: [], guessed: [] };
    try {
        const directory = await readDirectory(zip);
        for (let at = 0; at < directory.byteLength;) {
            if (directory.getUint32(at, true) !== SIGNATURE.entry) throw new Error("an entry has no signature");
            const rawName = part(directory, at + 46, directory.getUint16(at + 28, true));
            const extra = part(directory, at + 46 + rawName.byteLength, directory.getUint16(at + 30, true));
            const { name: path, guessed } = zipName(unicodePath(rawName, extra) ?? bytesOf(rawName), languages);
            const attributes = directory.getUint32(at + 38, true);
            const mode = HOSTS_WITH_MODES.includes(directory.getUint8(at + 5)) ? attributes >>> 16 : 0;
            if (guessed) content.guessed.push(path);
            if ((mode & TYPE.mask) === TYPE.link) content.entries.push({ kind: "link", path });
            else if (path.endsWith("/") || (mode & TYPE.mask) === TYPE.folder || attributes & DOS_FOLDER)
                content.entries.push({ kind: "folder", path });
            else {
                const packed = packedOf(part(directory, at, 46), extra);
                const executable = mode === 0 ? undefined : (mode & 0o100) !== 0;
                const read = () => unpack(zip, path, packed);
                content.entries.push({ kind: "file", path, size: packed.size, executable, read });
            }
            at += 46 + rawName.byteLength + extra.byteLength + directory.getUint16(at + 32, true);
        }
    } catch (thrown) {
        throw thrown instanceof DrydockError
            ? thrown
            : damaged(msg("{zip} is not a zip, or is incomplete.", { zip: zip.name }), thrown);
    }
    return content;
}

async function readDirectory(zip: File): Promise<DataView> {
    // the last record has 22 bytes and a comment of up to 65,535; Zip64 puts 20 more before it
    const tailSize = Math.min(zip.size, 20 + 22 + 0xffff);
    const tail = await slice(zip, zip.size - tailSize, tailSize);
    let end = tailSize - 22;
    while (tail.getUint32(end, true) !== SIGNATURE.end) end--; // throws at the beginning
    let [size, offset] = [tail.getUint32(end + 12, true), tail.getUint32(end + 16, true)];
    if (end >= 20 && tail.getUint32(end - 20, true) === SIGNATURE.locator) {
        const record = await slice(zip, long(tail, end - 12), 56);
        if (record.getUint32(0, true) !== SIGNATURE.end64) throw new Error("the Zip64 record has no signature");
        [size, offset] = [long(record, 40), long(record, 48)];
    }
    if (size > DIRECTORY_LIMIT && size < zip.size)
        throw new DrydockError(
            "transfer.too-many",
            msg("{zip} has too many files: their list alone is larger than {megabytes} MB.", {
                zip: zip.name,
                megabytes: DIRECTORY_LIMIT >> 20,
            }),
            msg("Nothing was added. Zip the project without node_modules, build output and data."),
        );
    return slice(zip, offset, size);
}

function packedOf(header: DataView, extra: DataView): Packed {
    // the Zip64 field has only the values that did not fit, in this order
    let taken = 0;
    const value = (at: number) => {
        const short = header.getUint32(at, true);
        const field = short === IN_ZIP64 ? extraField(extra, EXTRA.zip64) : undefined;
        return field ? long(field, 8 * taken++) : short;
    };
    return {
        size: value(24),
        packedSize: value(20),
        offset: value(42),
        encrypted: (header.getUint16(8, true) & 1) !== 0,
        method: header.getUint16(10, true),
        checksum: header.getUint32(16, true),
    };
}

/** The name in UTF-8 that 7-Zip, WinRAR and Info-ZIP add. It is void if another tool has renamed the entry since. */
function unicodePath(rawName: DataView, extra: DataView): Uint8Array | undefined {
    const field = extraField(extra, EXTRA.unicodePath);
    if (!field || field.byteLength <= 5 || field.getUint32(1, true) !== crc32(bytesOf(rawName))) return undefined;
    return bytesOf(field).subarray(5);
}

function extraField(extra: DataView, id: number): DataView | undefined {
    for (let at = 0; at + 4 <= extra.byteLength; at += 4 + extra.getUint16(at + 2, true))
        if (extra.getUint16(at, true) === id) return part(extra, at + 4, extra.getUint16(at + 2, true));
    return undefined;
}

async function unpack(zip: File, path: string, packed: Packed): Promise<Uint8Array> {
    const { size, packedSize, offset, method } = packed;
    const advice = msg("Nothing was added. Extract it on your computer, and add the folder.");
    if (packed.encrypted)
        throw new DrydockError("transfer.encrypted", msg("{zip} has a password.", { zip: zip.name }), advice);
    if (method !== METHOD.stored && method !== METHOD.deflate)
        throw new DrydockError(
            "transfer.compression",
            msg("{zip} uses a compression other than Deflate.", { zip: zip.name }),
            advice,
        );
    try {
        // the limits count `size`, so that is what bounds the work
        if (packedSize > 2 * size + PIECE) throw new Error("it is far larger packed than unpacked");
        const header = await slice(zip, offset, 30);
        if (header.getUint32(0, true) !== SIGNATURE.local) throw new Error("it has no signature");
        const start = offset + 30 + header.getUint16(26, true) + header.getUint16(28, true);
        const raw = bytesOf(await slice(zip, start, packedSize));
        const bytes = method === METHOD.stored ? raw : inflate(raw, size);
        if (bytes.byteLength !== size || crc32(bytes) !== packed.checksum) throw new Error("its checksum differs");
        return bytes;
    } catch (thrown) {
        throw damaged(msg('"{path}" in {zip} is damaged.', { path, zip: zip.name }), thrown);
    }
}

function inflate(raw: Uint8Array, limit: number): Uint8Array {
    const pieces: Uint8Array[] = [];
    let size = 0;
    const stream = new Inflate(piece => {
        size += piece.byteLength;
        if (size > limit) throw new Error("it is larger than the zip says");
        pieces.push(piece);
    });
    for (let at = 0; at < raw.byteLength; at += PIECE)
        stream.push(raw.subarray(at, at + PIECE), at + PIECE >= raw.byteLength);
    return concatBytes(pieces);
}

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
    return value;
});

const crc32 = (bytes: Uint8Array): number =>
    ~bytes.reduce((value, byte) => CRC_TABLE[(value ^ byte) & 0xff]! ^ (value >>> 8), ~0) >>> 0;

async function slice(zip: File, start: number, length: number): Promise<DataView> {
    if (start + length > zip.size) throw new Error("it ends early");
    return new DataView(await zip.slice(start, start + length).arrayBuffer());
}

const part = (view: DataView, at: number, length: number) => new DataView(view.buffer, view.byteOffset + at, length);
const bytesOf = (view: DataView) => new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
const long = (view: DataView, at: number) => Number(view.getBigUint64(at, true));

const damaged = (message: Translatable, cause: unknown) =>
    new DrydockError("transfer.damaged", message, msg("Nothing was added. Download or create the zip again."), {
        cause,
    });
