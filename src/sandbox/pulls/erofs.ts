/**
 * Writes a tree as EROFS, Linux's read-only file system, without compression. Its metadata can follow the files' content,
 * so a layer is written while it downloads. Field names are those of the kernel's erofs_fs.h.
 */
import { concatBytes, encodeText, type Bytes } from "../../shared/bytes/bytes";

export const BLOCK = 4096;

/** Two names with the same object are hard links to each other. */
export interface Inode {
    kind: keyof typeof TYPES;
    mode: number;
    uid: number;
    gid: number;
    /** Seconds since 1970. */
    mtime: number;
    xattrs: Record<string, Uint8Array>;
    /** Of a file, or of a link's target. */
    content?: Content;
    children?: Map<string, Inode>;
    major?: number;
    minor?: number;
}

/** In consecutive blocks. */
export interface Content {
    block: number;
    size: number;
}

/** Takes the image from its second block on. */
export interface BlockWriter {
    /** Starts at the next block. */
    add(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Content>;
}

/** For i_mode, and for a directory entry. */
const TYPES = {
    file: [0o100000, 1],
    folder: [0o040000, 2],
    character: [0o020000, 3],
    block: [0o060000, 4],
    fifo: [0o010000, 5],
    link: [0o120000, 7],
} as const;

/** An inode's number is its offset in the table, in slots. */
const [SLOT_BYTES, INODE_BYTES, ENTRY_BYTES, XATTR_HEADER_BYTES] = [32, 64, 12, 12];
const LONGEST_NAME = 255;
const NAME_INDEXES: Partial<Record<string, number>> = { user: 1, trusted: 4, security: 6 };

type Field = readonly [offset: number, bytes: 1 | 2 | 4 | 8, value: number];

function write<Target extends Uint8Array>(target: Target, fields: readonly Field[]): Target {
    for (const [offset, bytes, value] of fields)
        for (let at = 0, rest = value; at < bytes; at++, rest = Math.floor(rest / 256))
            target[offset + at] = rest % 256;
    return target;
}

const roundUp = (bytes: number, unit: number): number => Math.ceil(bytes / unit) * unit;

interface Numbered {
    number: number;
    links: number;
    parent: Inode;
    xattrs: Bytes;
}

/** Adds the folders and the inodes to the files' content. Resolves to the image's first block. */
export async function finishErofs(root: Inode, writer: BlockWriter): Promise<Bytes> {
    const { inodes, slots } = numberInodes(root);
    const table = new Uint8Array(slots * SLOT_BYTES);
    for (const [inode, { number, links, parent, xattrs }] of inodes) {
        const { children, major = 0, minor = 0 } = inode;
        const entries = children && new Map([...children, [".", inode], ["..", parent]]);
        const content = entries ? await writer.add(folderBlocks(entries, inodes)) : inode.content;
        write(table.subarray(number * SLOT_BYTES), [
            [0, 2, 1], // i_format: extended, with plain blocks
            [2, 2, xattrs.length && (xattrs.length - XATTR_HEADER_BYTES) / 4 + 1], // i_xattr_icount
            [4, 2, TYPES[inode.kind][0] | inode.mode],
            [8, 8, content?.size ?? 0],
            [16, 4, content?.block ?? ((minor & 0xff) | (major << 8) | ((minor & ~0xff) << 12)) >>> 0], // i_u
            [20, 4, number], // i_ino
            [24, 4, inode.uid],
            [28, 4, inode.gid],
            [32, 8, inode.mtime],
            [44, 4, links],
        ]).set(xattrs, INODE_BYTES);
    }
    const { block, size } = await writer.add([table]);
    return write(new Uint8Array(BLOCK), [
        [1024, 4, 0xe0f5e1e2], // magic
        [1024 + 12, 1, Math.log2(BLOCK)], // blkszbits
        [1024 + 14, 2, inodes.get(root)!.number], // root_nid
        [1024 + 16, 8, inodes.size], // inos
        [1024 + 36, 4, block + Math.ceil(size / BLOCK)], // blocks
        [1024 + 40, 4, block], // meta_blkaddr
    ]);
}

function numberInodes(root: Inode): { inodes: Map<Inode, Numbered>; slots: number } {
    const inodes = new Map<Inode, Numbered>();
    // readdir skips the number 0
    let slots = 1;
    const add = (inode: Inode, parent: Inode): void => {
        const known = inodes.get(inode);
        if (known) return void known.links++;
        const xattrs = xattrBytes(inode.xattrs);
        inodes.set(inode, { number: slots, links: inode.children ? 2 : 1, parent, xattrs });
        slots += Math.ceil((INODE_BYTES + xattrs.length) / SLOT_BYTES);
        if (inode.children && inode !== root) inodes.get(parent)!.links++;
    };
    add(root, root);
    // the loop also visits what it adds
    for (const inode of inodes.keys()) for (const child of inode.children?.values() ?? []) add(child, inode);
    return { inodes, slots };
}

function xattrBytes(xattrs: Inode["xattrs"]): Bytes {
    const entries = Object.entries(xattrs).map(([fullName, value]) => {
        const index = NAME_INDEXES[fullName.split(".")[0]!];
        const name = encodeText(fullName.slice(fullName.indexOf(".") + 1));
        if (index === undefined || name.length + value.length > LONGEST_NAME)
            throw new Error(`the extended attribute ${fullName} cannot be stored`);
        const entry = write(new Uint8Array(roundUp(4 + name.length + value.length, 4)), [
            [0, 1, name.length],
            [1, 1, index],
            [2, 2, value.length],
        ]);
        entry.set(concatBytes([name, value]), 4);
        return entry;
    });
    const bytes = concatBytes(entries.length > 0 ? [new Uint8Array(XATTR_HEADER_BYTES), ...entries] : []);
    if (bytes.length > BLOCK) throw new Error("a file has too many extended attributes");
    return bytes;
}

function compareBytes(one: Uint8Array, other: Uint8Array): number {
    const at = one.findIndex((byte, index) => byte !== other[index]);
    return at < 0 ? one.length - other.length : one[at]! - (other[at] ?? -1);
}

/** Sorted by name, since the kernel bisects them. Each block has its entries first, and then their names. */
function* folderBlocks(children: Map<string, Inode>, inodes: Map<Inode, Numbered>): Generator<Bytes> {
    const all = [...children].map(([name, inode]) => ({ name: encodeText(name), inode }));
    if (all.some(({ name }) => name.length > LONGEST_NAME)) throw new Error("a file's name is too long");
    all.sort((one, other) => compareBytes(one.name, other.name));
    for (let first = 0, end = 0; first < all.length; first = end) {
        for (let used = 0; end < all.length && (used += ENTRY_BYTES + all[end]!.name.length) <= BLOCK;) end++;
        const block = new Uint8Array(BLOCK);
        let nameAt = (end - first) * ENTRY_BYTES;
        for (const [index, { name, inode }] of all.slice(first, end).entries()) {
            write(block.subarray(index * ENTRY_BYTES), [
                [0, 8, inodes.get(inode)!.number],
                [8, 2, nameAt],
                [10, 1, TYPES[inode.kind][1]],
            ]);
            block.set(name, nameAt);
            nameAt += name.length;
        }
        yield block;
    }
}
