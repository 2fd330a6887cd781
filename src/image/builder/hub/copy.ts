/** Carries out a Dockerfile's COPY on a tree. */
import { posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { groupId, idsOf } from "../dpkg/accounts";
import { childrenOf, folderNode, type Attributes, type TreeNode } from "../tree/node";
import type { Tree } from "../tree/tree";
import type { Copy } from "./dockerfile";

/** As in Docker: a folder's content is merged into the target, and a folder that exists keeps its owner and mode. */
export function copyFiles({ sources, target, mode, owner }: Copy, files: Tree, root: Tree): void {
    const ids = owner === undefined ? {} : ownerIn(root, owner);
    const attributes: Partial<Attributes> = { ...ids, ...(mode !== undefined && { mode }) };
    const mkdir = (path: string, wanted: Partial<Attributes>): void => {
        if (root.get(path, true)?.kind === "folder") return;
        mkdir(posix.dirname(path), ids);
        root.put(path, folderNode(wanted));
    };
    const copy = (node: TreeNode, path: string): void => {
        if (node.kind === "folder") {
            mkdir(path, { mode: node.mode, ...attributes });
            for (const [name, child] of childrenOf(node)) copy(child, posix.join(path, name));
            return;
        }
        mkdir(posix.dirname(path), ids);
        root.put(path, { ...node, ...(node.kind === "link" ? ids : attributes) });
    };
    for (const source of sources) {
        const node = files.get(source, true);
        if (!node)
            throw new DrydockError(
                "image.dockerfile",
                `The image's Dockerfile copies ${source}, which is not in its folder.`,
                "Correct the name, or add the file.",
            );
        const intoFolder = target.endsWith("/") || root.get(target, true)?.kind === "folder";
        copy(node, posix.resolve(target, node.kind !== "folder" && intoFolder ? posix.basename(source) : ""));
    }
}

/** Without a group, Docker uses the user's number for both. */
function ownerIn(root: Tree, owner: string): { uid: number; gid: number } {
    const [user, group] = owner.split(":") as [string, string?];
    const uid = /^\d+$/.test(user) ? Number(user) : idsOf(root, user).uid;
    if (group === undefined) return { uid, gid: uid };
    return { uid, gid: /^\d+$/.test(group) ? Number(group) : groupId(root, group) };
}
