/** The layers of container images: what one tree changes in another, with OCI's whiteouts for what it removes. */
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { OPAQUE, WHITEOUT } from "../../../machine/docker/layer-store";
import { childrenOf, copyNode, fileNode, folderNode, type FolderNode, type TreeNode } from "./node";
import type { TarEntry } from "./tar";
import type { Tree } from "./tree";

/** Times do not count, nor does a folder's content. */
function isSame(one: TreeNode, other: TreeNode): boolean {
    const essence = (node: TreeNode): object => ({ ...node, mtime: 0, children: 0, xattrs: node.xattrs ?? {} });
    return isDeepStrictEqual(essence(one), essence(other));
}

/** Each changed path comes with the folders above it. */
export const layerBetween = (below: Tree, above: Tree): TarEntry[] => changesIn(below.root, above.root, "");

function changesIn(below: FolderNode, above: FolderNode, path: string): TarEntry[] {
    const removed = childrenOf(below)
        .filter(([name]) => !above.children.has(name))
        .map(([name]): TarEntry => ({ path: `${path}/${WHITEOUT}${name}`, node: fileNode("", { mode: 0 }) }));
    const changed = childrenOf(above).flatMap(([name, node]): TarEntry[] => {
        const [before, at] = [below.children.get(name), `${path}/${name}`];
        const inside =
            node.kind === "folder" ? changesIn(before?.kind === "folder" ? before : folderNode(), node, at) : [];
        return inside.length === 0 && before && isSame(before, node) ? [] : [{ path: at, node }, ...inside];
    });
    return [...removed, ...changed];
}

export function applyLayer(tree: Tree, entries: readonly TarEntry[]): Tree {
    const isWhiteout = ({ path }: TarEntry): boolean => posix.basename(path).startsWith(WHITEOUT);
    // first, because they only concern lower layers
    for (const { path } of entries.filter(isWhiteout)) {
        const { dir, base } = posix.parse(path);
        const folder = tree.get(dir);
        if (folder?.kind !== "folder") continue;
        if (base === OPAQUE) folder.children.clear();
        else folder.children.delete(base.slice(WHITEOUT.length));
    }
    const copies = new Map<TreeNode, TreeNode>();
    for (const { path, node } of entries.filter(entry => !isWhiteout(entry))) {
        const before = tree.get(path);
        if (node.kind !== "folder") tree.put(path, copyNode(node, copies));
        else if (before?.kind === "folder") Object.assign(before, node, { children: before.children });
        else tree.put(path, folderNode(node));
    }
    return tree;
}
