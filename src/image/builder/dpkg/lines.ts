/** Most of dpkg's records, and of the files in /etc, have one entry on each line. */
import type { Tree } from "../tree/tree";

/** Without the empty ones; none if there is no such file. */
export const readLines = (tree: Tree, path: string): string[] =>
    tree.has(path) ? tree.text(path).split("\n").filter(Boolean) : [];

export const joinLines = (lines: readonly string[]): string => lines.map(line => `${line}\n`).join("");

/** A file that exists keeps its owner and mode. */
export function writeLines(tree: Tree, path: string, lines: readonly string[]): void {
    if (tree.has(path)) tree.edit(path, () => joinLines(lines));
    else tree.write(path, joinLines(lines));
}
