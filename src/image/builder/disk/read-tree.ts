import { Ext4 } from "../../store/disk/ext4";
import type { LayeredDisk } from "../formats/chunks";
import { fileNode, folderNode, type FileNode, type FolderNode, type TreeNode } from "../tree/node";
import { Tree } from "../tree/tree";

const ROOT_INODE = 2;
const DEVICES: Partial<Record<number, "fifo" | "character" | "block">> = {
    0o01: "fifo",
    0o02: "character",
    0o06: "block",
};
const [FOLDER, FILE, LINK] = [0o04, 0o10, 0o12];

/** What an ext4 has at and below `paths`, with the folders above them, but no sockets. `onFile` gets each file as it is read. */
export async function readTree(
    disk: LayeredDisk,
    paths: readonly string[] = ["/"],
    onFile?: (path: string, node: FileNode) => Promise<void>,
): Promise<Tree> {
    const fileSystem = await Ext4.open((offset, length) => disk.readBytes(offset, length));
    if (!fileSystem) throw new Error("the guest has destroyed its file system");
    const nodes = new Map<number, TreeNode | undefined>();
    const isWanted = (path: string): boolean =>
        paths.some(wanted => wanted === "/" || `${wanted}/`.startsWith(`${path}/`) || path.startsWith(`${wanted}/`));

    async function read(ext4: Ext4, inode: number, path: string): Promise<TreeNode | undefined> {
        const { type, major, minor, xattrs, ...status } = await ext4.status(inode);
        const attributes = Object.keys(xattrs).length > 0 ? { ...status, xattrs } : status;
        if (type === FILE) {
            const node = fileNode(await ext4.content(inode), attributes);
            await onFile?.(path, node);
            return node;
        }
        if (type === LINK) return { ...attributes, kind: "link", target: await ext4.target(inode) };
        if (type !== FOLDER) return DEVICES[type] && { ...attributes, kind: DEVICES[type], major, minor };
        const folder = folderNode(attributes);
        for (const entry of await ext4.list(inode)) {
            const inner = `${path}/${entry.name}`;
            if (!isWanted(inner)) continue;
            if (!nodes.has(entry.inode)) nodes.set(entry.inode, await read(ext4, entry.inode, inner));
            const node = nodes.get(entry.inode);
            if (node) folder.children.set(entry.name, node);
        }
        return folder;
    }
    return new Tree((await read(fileSystem, ROOT_INODE, "")) as FolderNode);
}
