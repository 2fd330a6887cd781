/**
 * Reads folders and files of the guest's ext4 (extents, no inline data), and tells which blocks they have. debugfs would
 * need the disk in one piece, and Linux.
 */

/** `length` bytes of the disk from `offset`; never across a block's end. */
export type ReadDisk = (offset: number, length: number) => Promise<Buffer>;

/** In bytes. */
export interface Extent {
    /** From the start of the disk. */
    offset: number;
    length: number;
    /** From the start of the file. */
    position: number;
}

export interface Entry {
    name: string;
    inode: number;
    kind: "file" | "folder" | "other";
}

export interface Status {
    /** The upper four bits of the inode's mode. */
    type: number;
    /** Permission bits. */
    mode: number;
    uid: number;
    gid: number;
    /** Seconds since 1970. */
    mtime: number;
    /** The extended attributes in the inode itself, which are all that the builder writes. */
    xattrs: Record<string, Buffer>;
    /** Of a device. */
    major: number;
    minor: number;
}

const SUPERBLOCK = 1024;
const MAGIC = 0xef53;
const EXTENT_MAGIC = 0xf30a;
const XATTR_MAGIC = 0xea020000;
const XATTR_PREFIXES: Partial<Record<number, string>> = { 1: "user", 4: "trusted", 6: "security" };
const FEATURE_64BIT = 0x80;
const ROOT = 2;
/** An extent's length above this marks blocks that are reserved but unwritten, and read as zeros. */
const LONGEST_EXTENT = 32768;
const kinds: Record<number, Entry["kind"]> = { 1: "file", 2: "folder" };

export class Ext4 {
    readonly #blockBytes: number;

    private constructor(
        private readonly read: ReadDisk,
        private readonly superblock: Buffer,
    ) {
        this.#blockBytes = 1024 << superblock.readUInt32LE(24);
    }

    /** undefined: the disk holds something else. */
    static async open(read: ReadDisk): Promise<Ext4 | undefined> {
        const superblock = await read(SUPERBLOCK, 1024);
        return superblock.readUInt16LE(56) === MAGIC ? new Ext4(read, superblock) : undefined;
    }

    /** The inode at `path` below the folder `from`. Does not follow links. */
    async find(path: string, from = ROOT): Promise<number | undefined> {
        let inode: number | undefined = from;
        for (const part of path.split("/").filter(Boolean)) {
            inode = (await this.list(inode)).find(({ name }) => name === part)?.inode;
            if (inode === undefined) break;
        }
        return inode;
    }

    /** Without "." and "..". An indexed folder hides its index in unused entries, so it reads like any other. */
    async list(folder: number): Promise<Entry[]> {
        const content = await this.content(folder);
        const entries: Entry[] = [];
        for (let at = 0; at < content.length;) {
            const [inode, length] = [content.readUInt32LE(at), content.readUInt16LE(at + 4)];
            if (length < 8) throw new Error(`the folder with inode ${folder} is damaged`);
            const name = content.toString("utf8", at + 8, at + 8 + content[at + 6]!);
            if (inode !== 0 && name !== "." && name !== "..")
                entries.push({ name, inode, kind: kinds[content[at + 7]!] ?? "other" });
            at += length;
        }
        return entries;
    }

    async content(number: number): Promise<Buffer> {
        const content = Buffer.alloc((await this.#inode(number)).readUInt32LE(4));
        for (const { offset, length, position } of await this.extents(number))
            for (let at = 0; at < length && position + at < content.length; at += this.#blockBytes)
                (await this.read(offset + at, this.#blockBytes)).copy(content, position + at);
        return content;
    }

    async status(number: number): Promise<Status> {
        const inode = await this.#inode(number);
        // a small device number may be in the first word, in an older encoding
        const device = inode.readUInt32LE(40) || inode.readUInt32LE(44);
        return {
            type: inode.readUInt16LE(0) >> 12,
            mode: inode.readUInt16LE(0) & 0o7777,
            uid: inode.readUInt16LE(2) + inode.readUInt16LE(120) * 0x10000,
            gid: inode.readUInt16LE(24) + inode.readUInt16LE(122) * 0x10000,
            mtime: inode.readUInt32LE(16),
            xattrs: xattrsOf(inode),
            major: (device >> 8) & 0xfff,
            minor: (device & 0xff) | ((device >>> 12) & 0xfff00),
        };
    }

    /** Of a symbolic link. A short one is in the inode itself. */
    async target(number: number): Promise<string> {
        const inode = await this.#inode(number);
        const length = inode.readUInt32LE(4);
        return (length < 60 ? inode.subarray(40, 40 + length) : await this.content(number)).toString();
    }

    /** undefined: there is no such file. */
    async file(path: string, from = ROOT): Promise<Buffer | undefined> {
        const inode = await this.find(path, from);
        return inode === undefined ? undefined : this.content(inode);
    }

    /** Where the content of a file or folder lies, in order. */
    async extents(number: number): Promise<Extent[]> {
        return this.#below((await this.#inode(number)).subarray(40, 100));
    }

    async #below(node: Buffer): Promise<Extent[]> {
        if (node.readUInt16LE(0) !== EXTENT_MAGIC) throw new Error("a file of the disk has no extent tree");
        const extents: Extent[] = [];
        for (let at = 12; at <= 12 * node.readUInt16LE(2); at += 12)
            if (node.readUInt16LE(6) > 0) {
                const child = await this.read(node.readUInt32LE(at + 4) * this.#blockBytes, this.#blockBytes);
                extents.push(...(await this.#below(child)));
            } else if (node.readUInt16LE(at + 4) <= LONGEST_EXTENT)
                extents.push({
                    offset: node.readUInt32LE(at + 8) * this.#blockBytes,
                    length: node.readUInt16LE(at + 4) * this.#blockBytes,
                    position: node.readUInt32LE(at) * this.#blockBytes,
                });
        return extents;
    }

    async #inode(number: number): Promise<Buffer> {
        const { superblock } = this;
        const [perGroup, inodeBytes] = [superblock.readUInt32LE(40), superblock.readUInt16LE(88)];
        const descriptorBytes = superblock.readUInt32LE(96) & FEATURE_64BIT ? superblock.readUInt16LE(254) : 32;
        const descriptors = (superblock.readUInt32LE(20) + 1) * this.#blockBytes;
        const group = await this.read(descriptors + Math.floor((number - 1) / perGroup) * descriptorBytes, 32);
        return this.read(group.readUInt32LE(8) * this.#blockBytes + ((number - 1) % perGroup) * inodeBytes, inodeBytes);
    }
}

function xattrsOf(inode: Buffer): Record<string, Buffer> {
    const xattrs: Record<string, Buffer> = {};
    const space = inode.subarray(inode.length > 128 ? 128 + inode.readUInt16LE(128) : 128);
    if (space.length < 8 || space.readUInt32LE(0) !== XATTR_MAGIC) return xattrs;
    const table = space.subarray(4);
    for (let at = 0; table.readUInt32LE(at) !== 0; at += (16 + table[at]! + 3) & ~3) {
        const [prefix, value] = [XATTR_PREFIXES[table[at + 1]!], table.readUInt16LE(at + 2)];
        const name = table.toString("utf8", at + 16, at + 16 + table[at]!);
        if (prefix)
            xattrs[`${prefix}.${name}`] = Buffer.from(table.subarray(value, value + table.readUInt32LE(at + 8)));
    }
    return xattrs;
}
