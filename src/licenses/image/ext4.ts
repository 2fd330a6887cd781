/** Reads files from the guest's file system without mounting it: ext4 with extents, as mke2fs makes it. */

/** Resolves to exactly `length` bytes of the disk. */
export type ReadDisk = (offset: number, length: number) => Promise<Buffer>;

const SUPERBLOCK_AT = 1024;
const EXT4_MAGIC = 0xef53;
const EXTENT_MAGIC = 0xf30a;
const HAS_64_BIT = 0x80;
const ROOT_INODE = 2;
/** A longer extent is allocated but not written, and reads as zeros. */
const LONGEST_EXTENT = 32_768;

/** Resolves to a function from an absolute path to a file's content; undefined if there is none. It follows no links. */
export async function openExt4(read: ReadDisk): Promise<(path: string) => Promise<Buffer | undefined>> {
    const superblock = await read(SUPERBLOCK_AT, 1024);
    if (superblock.readUInt16LE(0x38) !== EXT4_MAGIC) throw new Error("the disk has no ext4 file system");
    const blockBytes = 1024 << superblock.readUInt32LE(0x18);
    const descriptorsAt = (superblock.readUInt32LE(0x14) + 1) * blockBytes;
    const descriptorBytes = superblock.readUInt32LE(0x60) & HAS_64_BIT ? superblock.readUInt16LE(0xfe) : 32;
    const inodesPerGroup = superblock.readUInt32LE(0x28);
    const inodeBytes = superblock.readUInt16LE(0x58);

    /** The upper halves of block numbers are left out: they are zero below 4 TB. */
    async function fill(content: Buffer, node: Buffer): Promise<void> {
        if (node.readUInt16LE(0) !== EXTENT_MAGIC) throw new Error("a file of the disk has no extents");
        for (let index = 1; index <= node.readUInt16LE(2); index++) {
            const entry = node.subarray(12 * index);
            if (node.readUInt16LE(6) > 0) {
                await fill(content, await read(entry.readUInt32LE(4) * blockBytes, blockBytes));
                continue;
            }
            const [at, blocks] = [entry.readUInt32LE(0) * blockBytes, entry.readUInt16LE(4)];
            if (blocks <= LONGEST_EXTENT && at < content.length)
                (await read(entry.readUInt32LE(8) * blockBytes, blocks * blockBytes)).copy(content, at);
        }
    }

    async function contentOf(number: number): Promise<Buffer> {
        const group = Math.floor((number - 1) / inodesPerGroup);
        const table = (await read(descriptorsAt + group * descriptorBytes, 32)).readUInt32LE(8);
        const inode = await read(table * blockBytes + ((number - 1) % inodesPerGroup) * inodeBytes, 128);
        const content = Buffer.alloc(inode.readUInt32LE(4));
        await fill(content, inode.subarray(0x28));
        return content;
    }

    return async path => {
        let content = await contentOf(ROOT_INODE);
        for (const name of path.split("/").slice(1)) {
            const inode = inodeIn(content, name);
            if (inode === undefined) return undefined;
            content = await contentOf(inode);
        }
        return content;
    };
}

/** A hashed directory can be read in order too: its index hides in entries without an inode. */
function inodeIn(directory: Buffer, name: string): number | undefined {
    for (let at = 0; at < directory.length; at += directory.readUInt16LE(at + 4) || Infinity) {
        const inode = directory.readUInt32LE(at);
        if (inode !== 0 && directory.toString("utf8", at + 8, at + 8 + directory[at + 6]!) === name) return inode;
    }
    return undefined;
}
