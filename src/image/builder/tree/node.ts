/** What a guest's file system consists of. Two paths with the same object are hard links to each other. */

export interface Attributes {
    /** Permission bits, with setuid, setgid and sticky. */
    mode: number;
    uid: number;
    gid: number;
    /** Seconds since 1970. Without it, whatever writes the node gives it the image's date. */
    mtime?: number;
    /** Extended attributes, such as "security.capability". */
    xattrs?: Readonly<Record<string, Buffer>>;
}

export interface FileNode extends Attributes {
    kind: "file";
    /** Shared between copies of a tree, so replace it and never change it in place. */
    data: Buffer;
}

export interface FolderNode extends Attributes {
    kind: "folder";
    children: Map<string, TreeNode>;
}

export interface LinkNode extends Attributes {
    kind: "link";
    target: string;
}

export interface DeviceNode extends Attributes {
    kind: "character" | "block" | "fifo";
    major: number;
    minor: number;
}

export type TreeNode = FileNode | FolderNode | LinkNode | DeviceNode;

const ROOT_OWNED = { uid: 0, gid: 0 };

export const fileNode = (data: Buffer | string, attributes: Partial<Attributes> = {}): FileNode => ({
    mode: 0o644,
    ...ROOT_OWNED,
    ...attributes,
    kind: "file",
    data: typeof data === "string" ? Buffer.from(data) : data,
});

export const folderNode = (attributes: Partial<Attributes> = {}): FolderNode => ({
    mode: 0o755,
    ...ROOT_OWNED,
    ...attributes,
    kind: "folder",
    children: new Map(),
});

export const linkNode = (target: string): LinkNode => ({ mode: 0o777, ...ROOT_OWNED, kind: "link", target });

/** Keeps hard links within the copy. `copies` maps the nodes copied so far. */
export function copyNode<T extends TreeNode>(node: T, copies = new Map<TreeNode, TreeNode>()): T {
    const copy: TreeNode = copies.get(node) ?? { ...node };
    if (copy.kind === "folder")
        copy.children = new Map([...copy.children].map(([name, child]) => [name, copyNode(child, copies)]));
    else copies.set(node, copy);
    return copy as T;
}

/** By name, in the same order on every system. */
export const childrenOf = (folder: FolderNode): [string, TreeNode][] =>
    [...folder.children].sort(([one], [other]) => (one < other ? -1 : 1));
