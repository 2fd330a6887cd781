/**
 * The on-disk structures of the guest's ext4: 16 GB without a journal, because the page keeps the blocks and a power cut
 * there ends the whole VM. All metadata is at the start. Field names are those of the kernel's documentation
 * (filesystems/ext4).
 */
import type { TreeNode } from "../tree/node";

export const BLOCK = 4096;
const BLOCKS_PER_GROUP = 8 * BLOCK;
/** Their descriptors fill one block. */
const GROUPS = 128;
const BLOCKS = GROUPS * BLOCKS_PER_GROUP;
/** Capacity of the disk in bytes. Blocks that were never written take no space anywhere. */
export const DISK_BYTES = BLOCKS * BLOCK;

export const INODE_BYTES = 256;
const INODES_PER_GROUP = 8192;
const INODES = GROUPS * INODES_PER_GROUP;
export const ROOT_INODE = 2;
export const FIRST_INODE = 11;

const TABLE_BLOCKS = (INODES_PER_GROUP * INODE_BYTES) / BLOCK;

/** Block numbers. The superblock is in block 0, and the group descriptors are in block 1. */
const BLOCK_BITMAPS = 2;
const INODE_BITMAPS = BLOCK_BITMAPS + GROUPS;
export const INODE_TABLES = INODE_BITMAPS + GROUPS;

/** How much a file system can hold. */
export interface Capacity {
    groups: number;
    blocks: number;
    inodes: number;
}

export const FULL_CAPACITY: Capacity = { groups: GROUPS, blocks: BLOCKS, inodes: INODES };

/** For a file system that is only read, and has at most this many groups. */
export const COMPACT_GROUPS = 32;

export const firstDataBlock = (groups: number): number => INODE_TABLES + groups * TABLE_BLOCKS;

/** The smallest that holds `usage`. */
export function capacityFor(usage: Pick<Usage, "blocks" | "inodes">): Capacity {
    const groups = Math.ceil(Math.max(usage.blocks / BLOCKS_PER_GROUP, usage.inodes / INODES_PER_GROUP));
    // a group that is there only for its inodes is whole, since its blocks are free
    const blocks = usage.blocks > (groups - 1) * BLOCKS_PER_GROUP ? usage.blocks : groups * BLOCKS_PER_GROUP;
    return { groups, blocks, inodes: groups * INODES_PER_GROUP };
}

/** Fixed, so that the same files produce the same disk. */
const UUID = Buffer.from("d0c6d0c6000040008000000000000001", "hex");

/** For i_mode, and for a directory entry. */
const TYPES = {
    file: [0o100000, 1],
    folder: [0o040000, 2],
    character: [0o020000, 3],
    block: [0o060000, 4],
    fifo: [0o010000, 5],
    link: [0o120000, 7],
} as const;

/** Bytes of i_block, which holds a short link's target, a device's number or the extents. */
export const INLINE_BYTES = 60;
const EXTRA_BYTES = 32;

type Field = readonly [offset: number, bytes: 1 | 2 | 4, value: number];

function write(buffer: Buffer, fields: readonly Field[]): Buffer {
    for (const [offset, bytes, value] of fields) buffer.writeUIntLE(value, offset, bytes);
    return buffer;
}

/** Content in consecutive blocks. */
export interface Placement {
    first: number;
    bytes: number;
}

export const blocksFor = (bytes: number): number => Math.ceil(bytes / BLOCK);

/** `placement`: undefined for what has no blocks of its own. `date`: seconds since 1970. */
export function inodeBytes(node: TreeNode, links: number, placement: Placement | undefined, date: number): Buffer {
    const inode = Buffer.alloc(INODE_BYTES);
    const inline = inode.subarray(0x28, 0x28 + INLINE_BYTES);
    const time = Math.min(node.mtime ?? date, date);
    let size = placement?.bytes ?? 0;
    if (placement) writeExtents(inline, placement);
    else if (node.kind === "link") size = inline.write(node.target);
    else if ("major" in node)
        inline.writeUInt32LE(((node.minor & 0xff) | (node.major << 8) | ((node.minor & ~0xff) << 12)) >>> 0, 4);
    if (node.xattrs) writeXattrs(inode.subarray(128 + EXTRA_BYTES), node.xattrs);
    return write(inode, [
        [0x00, 2, TYPES[node.kind][0] | node.mode], // i_mode
        [0x02, 2, node.uid & 0xffff], // i_uid
        [0x04, 4, size], // i_size_lo
        [0x08, 4, time], // i_atime
        [0x0c, 4, time], // i_ctime
        [0x10, 4, time], // i_mtime
        [0x18, 2, node.gid & 0xffff], // i_gid
        [0x1a, 2, links], // i_links_count
        [0x1c, 4, (blocksFor(placement?.bytes ?? 0) * BLOCK) / 512], // i_blocks_lo
        [0x20, 4, placement ? 0x80000 : 0], // i_flags: uses extents
        [0x78, 2, node.uid >>> 16], // l_i_uid_high
        [0x7a, 2, node.gid >>> 16], // l_i_gid_high
        [0x80, 2, EXTRA_BYTES], // i_extra_isize
    ]);
}

const [INLINE_EXTENTS, EXTENT_BLOCKS] = [4, 32768];

function writeExtents(inline: Buffer, { first, bytes }: Placement): void {
    const blocks = blocksFor(bytes);
    const count = Math.ceil(blocks / EXTENT_BLOCKS);
    if (count > INLINE_EXTENTS) throw new Error("a file on the VM's disk cannot be larger than 512 MB");
    write(inline, [
        [0, 2, 0xf30a], // eh_magic
        [2, 2, count], // eh_entries
        [4, 2, INLINE_EXTENTS], // eh_max
    ]);
    for (let done = 0, at = 12; done < blocks; done += EXTENT_BLOCKS, at += 12)
        write(inline, [
            [at, 4, done], // ee_block
            [at + 4, 2, Math.min(EXTENT_BLOCKS, blocks - done)], // ee_len
            [at + 8, 4, first + done], // ee_start_lo
        ]);
}

const NAME_INDEXES: Partial<Record<string, number>> = { user: 1, trusted: 4, security: 6 };
const aligned = (bytes: number): number => (bytes + 3) & ~3;

/** Into the rest of an inode, which has room for a program's capabilities or a layer's opaque mark. */
function writeXattrs(space: Buffer, xattrs: Readonly<Record<string, Buffer>>): void {
    space.writeUInt32LE(0xea020000);
    const table = space.subarray(4);
    let [entry, valueAt] = [0, table.length];
    for (const [fullName, value] of Object.entries(xattrs)) {
        const index = NAME_INDEXES[fullName.split(".")[0]!];
        const name = Buffer.from(fullName.slice(fullName.indexOf(".") + 1));
        const next = entry + 16 + aligned(name.length);
        valueAt -= aligned(value.length);
        // four zero bytes end the entries
        if (index === undefined || next + 4 > valueAt)
            throw new Error(`the extended attribute ${fullName} does not fit into an inode`);
        write(table, [
            [entry, 1, name.length], // e_name_len
            [entry + 1, 1, index], // e_name_index
            [entry + 2, 2, valueAt], // e_value_offs
            [entry + 8, 4, value.length], // e_value_size
        ]);
        name.copy(table, entry + 16);
        value.copy(table, valueAt);
        entry = next;
    }
}

export interface DirectoryEntry {
    name: string;
    inode: number;
    kind: TreeNode["kind"];
}

/** A linear directory: no entry crosses a block's end, and the last of each block reaches that far. */
export function directoryBytes(entries: readonly DirectoryEntry[]): Buffer {
    const lengthOf = ({ name }: DirectoryEntry): number => aligned(8 + Buffer.byteLength(name));
    const blocks: Buffer[] = [];
    let at = 0;
    entries.forEach((entry, index) => {
        if (at === 0) blocks.push(Buffer.alloc(BLOCK));
        const next = entries[index + 1];
        const isLast = !next || at + lengthOf(entry) + lengthOf(next) > BLOCK;
        const block = blocks.at(-1)!;
        write(block, [
            [at, 4, entry.inode],
            [at + 4, 2, isLast ? BLOCK - at : lengthOf(entry)], // rec_len
            [at + 6, 1, block.write(entry.name, at + 8)], // name_len
            [at + 7, 1, TYPES[entry.kind][1]], // file_type
        ]);
        at = isLast ? 0 : at + lengthOf(entry);
    });
    return Buffer.concat(blocks);
}

/** The first `blocks` blocks and `inodes` inodes are in use. */
export interface Usage {
    blocks: number;
    inodes: number;
    /** Their inode numbers. */
    folders: readonly number[];
}

/** All that comes before the inode tables: superblock, group descriptors and bitmaps. */
export function headerBytes(usage: Usage, capacity: Capacity, date: number): Buffer {
    const header = Buffer.alloc(INODE_TABLES * BLOCK);
    const markFirst = (bitmap: number, bits: number): void => {
        header.fill(0xff, bitmap * BLOCK, bitmap * BLOCK + (bits >> 3));
        if (bits % 8 > 0) header[bitmap * BLOCK + (bits >> 3)] = (1 << (bits % 8)) - 1;
    };
    for (let group = 0; group < capacity.groups; group++) {
        const share = (used: number, each: number): number => Math.min(each, Math.max(0, used - group * each));
        const [blocks, inodes] = [share(usage.blocks, BLOCKS_PER_GROUP), share(usage.inodes, INODES_PER_GROUP)];
        const folders = usage.folders.filter(inode => Math.floor((inode - 1) / INODES_PER_GROUP) === group);
        const size = share(capacity.blocks, BLOCKS_PER_GROUP);
        // a last group that is cut short has no free block, and the bits beyond it count as used
        const isShort = size < BLOCKS_PER_GROUP;
        markFirst(BLOCK_BITMAPS + group, isShort ? BLOCKS_PER_GROUP : blocks);
        markFirst(INODE_BITMAPS + group, inodes);
        // bits that stand for no inode count as used
        header.fill(0xff, (INODE_BITMAPS + group) * BLOCK + INODES_PER_GROUP / 8, (INODE_BITMAPS + group + 1) * BLOCK);
        write(header.subarray(BLOCK + 32 * group), [
            [0x00, 4, BLOCK_BITMAPS + group],
            [0x04, 4, INODE_BITMAPS + group],
            [0x08, 4, INODE_TABLES + group * TABLE_BLOCKS],
            [0x0c, 2, isShort ? 0 : size - blocks], // bg_free_blocks_count_lo
            [0x0e, 2, INODES_PER_GROUP - inodes], // bg_free_inodes_count_lo
            [0x10, 2, folders.length], // bg_used_dirs_count_lo
        ]);
    }
    writeSuperblock(header.subarray(1024), usage, capacity, date);
    return header;
}

function writeSuperblock(superblock: Buffer, usage: Usage, { blocks, inodes }: Capacity, date: number): void {
    UUID.copy(superblock, 0x68); // s_uuid
    superblock.write("drydock", 0x78); // s_volume_name
    UUID.copy(superblock, 0xec); // s_hash_seed
    write(superblock, [
        [0x00, 4, inodes],
        [0x04, 4, blocks],
        [0x08, 4, Math.floor(blocks / 100)], // s_r_blocks_count_lo: for root, when containers have filled the disk
        [0x0c, 4, blocks - usage.blocks],
        [0x10, 4, inodes - usage.inodes],
        [0x18, 4, Math.log2(BLOCK) - 10], // s_log_block_size
        [0x1c, 4, Math.log2(BLOCK) - 10], // s_log_cluster_size
        [0x20, 4, BLOCKS_PER_GROUP],
        [0x24, 4, BLOCKS_PER_GROUP], // s_clusters_per_group
        [0x28, 4, INODES_PER_GROUP],
        [0x30, 4, date], // s_wtime
        [0x36, 2, 0xffff], // s_max_mnt_count: none
        [0x38, 2, 0xef53], // s_magic
        [0x3a, 2, 1], // s_state: clean
        [0x3c, 2, 1], // s_errors: continue
        [0x40, 4, date], // s_lastcheck
        [0x4c, 4, 1], // s_rev_level
        [0x54, 4, FIRST_INODE],
        [0x58, 2, INODE_BYTES],
        // ext_attr, dir_index, and sparse_super2, with which there need be no backup superblock among the data
        [0x5c, 4, 0x8 | 0x20 | 0x200],
        [0x60, 4, 0x2 | 0x40 | 0x200], // filetype, extent, flex_bg
        [0x64, 4, 0x1 | 0x2 | 0x8 | 0x20 | 0x40], // sparse_super, large_file, huge_file, dir_nlink, extra_isize
        [0xfc, 1, 1], // s_def_hash_version: half MD4
        [0x100, 4, 0x4 | 0x8], // s_default_mount_opts: user_xattr, acl
        [0x108, 4, date], // s_mkfs_time
        [0x15c, 2, EXTRA_BYTES], // s_min_extra_isize
        [0x15e, 2, EXTRA_BYTES], // s_want_extra_isize
        [0x160, 4, 1], // s_flags: signed directory hash, as on x86
        [0x174, 1, Math.log2(GROUPS)], // s_log_groups_per_flex
    ]);
}
