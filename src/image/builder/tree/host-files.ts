import { readdir, readFile, stat } from "node:fs/promises";
import { join, posix } from "node:path";
import type { Attributes } from "./node";
import type { Tree } from "./tree";

/** macOS leaves it in every folder that was opened. */
export const FINDER_FILE = ".DS_Store";

/**
 * Copies a file of the project to `to`, or a folder's content into it. A clone on Windows has no executable bits, so a
 * file is executable if it starts with "#!". `attributes` are for the files. `skip`: names to leave out.
 */
export async function addHostFiles(
    tree: Tree,
    from: string,
    to: string,
    { skip, ...attributes }: Partial<Attributes> & { skip?: RegExp } = {},
): Promise<void> {
    if ((await stat(from)).isDirectory()) {
        tree.mkdir(to);
        for (const name of await readdir(from))
            if (name !== FINDER_FILE && !skip?.test(name))
                await addHostFiles(tree, join(from, name), posix.join(to, name), { skip, ...attributes });
        return;
    }
    const data = await readFile(from);
    tree.write(to, data, { mode: data.toString("latin1", 0, 2) === "#!" ? 0o755 : 0o644, ...attributes });
}
