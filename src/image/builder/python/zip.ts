/** Zip files whose members stay compressed, so that a wheel can be rewritten without deflating it all again. */
import { promisify } from "node:util";
import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";
import yauzl, { type Entry, type Options, type ZipFile } from "yauzl";
import { DrydockError } from "../../../shared/errors";
import { MAX_DECOMPRESSED_BYTES } from "../formats/compression";

export interface ZipMember {
    /** The bytes as they are in the archive. */
    stored: Buffer;
    method: number;
    size: number;
    checksum: number;
    /** The upper 16 bits are the Unix mode. */
    attributes: number;
}

const DEFLATED = 8;
const LOCAL_HEADER_BYTES = 30;
const UTF8_NAMES = 0x800;
/** 1 January 2000 in the format of MS-DOS. */
const DATE = (20 << 9) | (1 << 5) | 1;
/** Zip 2.0, which has deflate. In "version made by", the upper byte says that the attributes are Unix's. */
const VERSION = 20;
const UNIX = 3 << 8;
const MOST_MEMBERS = 0xffff;

/** The files by name, without folders. Throws yauzl's errors for a damaged archive. */
export async function readZip(archive: Buffer): Promise<Map<string, ZipMember>> {
    const zip = await promisify<Buffer, Options, ZipFile>(yauzl.fromBuffer)(archive, {});
    const entries: Entry[] = [];
    await new Promise((resolve, reject) => {
        zip.on("entry", (entry: Entry) => entries.push(entry));
        zip.on("end", resolve).on("error", reject);
    });
    const files = entries.filter(({ fileName }) => !fileName.endsWith("/"));
    return new Map(files.map(entry => [entry.fileName, memberAt(archive, entry)]));
}

function memberAt(archive: Buffer, entry: Entry): ZipMember {
    const header = entry.relativeOffsetOfLocalHeader;
    const start = header + LOCAL_HEADER_BYTES + archive.readUInt16LE(header + 26) + archive.readUInt16LE(header + 28);
    return {
        stored: archive.subarray(start, start + entry.compressedSize),
        method: entry.compressionMethod,
        size: entry.uncompressedSize,
        checksum: entry.crc32,
        attributes: entry.externalFileAttributes,
    };
}

/** Throws if the member expands to more than the size that the archive declares for it. */
export const contentOf = ({ stored, method, size }: ZipMember): Buffer =>
    // zlib does not accept a limit of 0
    method === 0 ? stored : inflateRawSync(stored, { maxOutputLength: Math.min(size || 1, MAX_DECOMPRESSED_BYTES) });

export const zipMember = (content: Uint8Array, attributes = 0o644 << 16): ZipMember => ({
    stored: deflateRawSync(content),
    method: DEFLATED,
    size: content.length,
    checksum: crc32(content),
    attributes,
});

/** The members in this order, all with one date. */
export function writeZip(members: ReadonlyMap<string, ZipMember>): Buffer {
    if (members.size > MOST_MEMBERS)
        throw new DrydockError(
            "image.wheel-too-large",
            `A wheel would have ${members.size} files, and a plain zip file holds ${MOST_MEMBERS}.`,
            "Remove the package from vm-images/packages.json.",
        );
    const body: Buffer[] = [];
    const directory: Buffer[] = [];
    let offset = 0;
    for (const [path, member] of members) {
        const name = Buffer.from(path);
        const local = Buffer.alloc(LOCAL_HEADER_BYTES);
        local.writeUInt32LE(0x04034b50, 0);
        local.writeUInt16LE(VERSION, 4);
        local.writeUInt16LE(name.length === path.length ? 0 : UTF8_NAMES, 6);
        local.writeUInt16LE(member.method, 8);
        local.writeUInt16LE(DATE, 12);
        local.writeUInt32LE(member.checksum, 14);
        local.writeUInt32LE(member.stored.length, 18);
        local.writeUInt32LE(member.size, 22);
        local.writeUInt16LE(name.length, 26);
        body.push(local, name, member.stored);

        const central = Buffer.alloc(46);
        central.writeUInt32LE(0x02014b50, 0);
        central.writeUInt16LE(UNIX | VERSION, 4);
        local.copy(central, 6, 4);
        central.writeUInt32LE(member.attributes, 38);
        central.writeUInt32LE(offset, 42);
        directory.push(central, name);
        offset += local.length + name.length + member.stored.length;
    }
    const listing = Buffer.concat(directory);
    const end = Buffer.alloc(22);
    end.writeUInt32LE(0x06054b50, 0);
    end.writeUInt16LE(members.size, 8);
    end.writeUInt16LE(members.size, 10);
    end.writeUInt32LE(listing.length, 12);
    end.writeUInt32LE(offset, 16);
    return Buffer.concat([...body, listing, end]);
}
