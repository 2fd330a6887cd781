import { posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import type { Build, Copies } from "../recipes/recipe";
import { childrenOf, type TreeNode } from "../tree/node";

/** As a Dockerfile's COPY: a folder's content is merged into the target, and a folder that exists keeps its owner and mode. */
export function copyFiles({ files, root }: Pick<Build, "files" | "root">, copies: Copies): void {
    const copy = (node: TreeNode, path: string): void => {
        if (node.kind !== "folder") return root.put(path, { ...node });
        root.mkdir(path);
        for (const [name, child] of childrenOf(node)) copy(child, posix.join(path, name));
    };
    for (const [source, target] of Object.entries(copies)) {
        const node = files.get(source, true);
        if (!node)
            throw new DrydockError(
                "image.recipe",
                `The image's recipe copies ${source}, which is not in its folder.`,
                "Correct the name, or add the file.",
            );
        copy(node, posix.resolve(target, node.kind !== "folder" && target.endsWith("/") ? posix.basename(source) : ""));
    }
}
