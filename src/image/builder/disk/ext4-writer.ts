/** Writes a tree as ext4. mke2fs would need it on the host, with its real owners, and so Linux and root. */
import { open, type FileHandle } from "node:fs/promises";
import { childrenOf, type FolderNode, type TreeNode } from "../tree/node";
import type { Tree } from "../tree/tree";
import {
    BLOCK,
    blocksFor,
    capacityFor,
    COMPACT_GROUPS,
    directoryBytes,
    FIRST_INODE,
    firstDataBlock,
    FULL_CAPACITY,
    headerBytes,
    INLINE_BYTES,
    INODE_BYTES,
    INODE_TABLES,
    inodeBytes,
    ROOT_INODE,
    type Placement,
} from "./ext4-layout";

/** Bytes for one write. */
const BATCH_BYTES = 8 << 20;
const EMPTY = Buffer.alloc(0);

interface Inode {
    number: number;
    links: number;
    /** Of a folder. */
    parent: number;
}

export interface Ext4Options {
    /** In seconds since 1970: the latest that any file gets. */
    date: number;
    /** Leaves no free space, so that the file is the whole disk. Otherwise the file ends with the last block in use. */
    compact?: boolean;
}

/**
 * `fill` resolves to the disk's tree. It may pass parts to `store` beforehand, which writes their files' content and
 * empties these nodes: the layers of all images would not fit into memory together.
 */
export async function writeExt4(
    path: string,
    { date, compact = false }: Ext4Options,
    fill: (store: (part: Tree) => Promise<void>) => Promise<Tree>,
): Promise<void> {
    const file = await open(path, "w");
    try {
        const writer = new Ext4Writer(file, compact);
        await writer.finish(await fill(part => writer.store(part)), date);
    } finally {
        await file.close();
    }
}

class Ext4Writer {
    readonly #placements = new Map<TreeNode, Placement>();
    readonly #groups: number;
    #nextBlock: number;
    #writtenBlocks: number;
    #pending: Buffer[] = [];

    constructor(
        private readonly file: FileHandle,
        private readonly compact: boolean,
    ) {
        this.#groups = compact ? COMPACT_GROUPS : FULL_CAPACITY.groups;
        this.#nextBlock = this.#writtenBlocks = firstDataBlock(this.#groups);
    }

    async store(tree: Tree): Promise<void> {
        for (const [, node] of tree.walk()) {
            if (this.#placements.has(node)) continue;
            if (node.kind === "link" && Buffer.byteLength(node.target) >= INLINE_BYTES)
                await this.#place(node, Buffer.from(node.target));
            if (node.kind !== "file") continue;
            await this.#place(node, node.data);
            node.data = EMPTY;
        }
        await this.#flush();
    }

    async finish(tree: Tree, date: number): Promise<void> {
        tree.mkdir("/lost+found", { mode: 0o700 });
        await this.store(tree);
        const inodes = numberInodes(tree.root);
        const used = FIRST_INODE - 1 + inodes.size - 1;
        const table = Buffer.alloc(used * INODE_BYTES);
        const folders: number[] = [];
        for (const [node, { number, links, parent }] of inodes) {
            if (node.kind === "folder") {
                folders.push(number);
                const entries = [
                    { name: ".", inode: number, kind: node.kind },
                    { name: "..", inode: parent, kind: node.kind },
                    ...childrenOf(node).map(([name, one]) => ({
                        name,
                        inode: inodes.get(one)!.number,
                        kind: one.kind,
                    })),
                ];
                await this.#place(node, directoryBytes(entries));
            }
            inodeBytes(node, links, this.#placements.get(node), date).copy(table, (number - 1) * INODE_BYTES);
        }
        await this.#flush();
        const usage = { blocks: this.#nextBlock, inodes: used, folders };
        const least = capacityFor(usage);
        if (least.groups > this.#groups) throw new Error("the files do not fit on the disk");
        if (this.compact) await this.file.truncate(least.blocks * BLOCK);
        await this.#write(table, INODE_TABLES);
        await this.#write(headerBytes(usage, this.compact ? least : FULL_CAPACITY, date), 0);
    }

    async #place(node: TreeNode, content: Buffer): Promise<void> {
        this.#placements.set(node, { first: this.#nextBlock, bytes: content.length });
        this.#nextBlock += blocksFor(content.length);
        this.#pending.push(content, Buffer.alloc(-content.length & (BLOCK - 1)));
        if ((this.#nextBlock - this.#writtenBlocks) * BLOCK >= BATCH_BYTES) await this.#flush();
    }

    async #flush(): Promise<void> {
        await this.#write(Buffer.concat(this.#pending.splice(0)), this.#writtenBlocks);
        this.#writtenBlocks = this.#nextBlock;
    }

    /** A full disk first shows as a short write; the next one fails with its cause. */
    async #write(bytes: Buffer, block: number): Promise<void> {
        for (let done = 0; done < bytes.length;)
            done += (await this.file.write(bytes, done, bytes.length - done, block * BLOCK + done)).bytesWritten;
    }
}

/** A folder's entries get consecutive numbers, so that listing it reads few blocks of the table. */
function numberInodes(root: FolderNode): Map<TreeNode, Inode> {
    const inodes = new Map<TreeNode, Inode>([[root, { number: ROOT_INODE, links: 1, parent: ROOT_INODE }]]);
    function visit(folder: FolderNode): void {
        const own = inodes.get(folder)!;
        const children = childrenOf(folder).map(([, node]) => node);
        own.links++; // its "."
        for (const node of children) {
            const inode = inodes.get(node) ?? { number: FIRST_INODE - 1 + inodes.size, links: 0, parent: own.number };
            inodes.set(node, inode);
            inode.links++;
        }
        for (const node of children.filter(one => one.kind === "folder")) {
            own.links++; // that folder's ".."
            visit(node);
        }
    }
    visit(root);
    return inodes;
}
