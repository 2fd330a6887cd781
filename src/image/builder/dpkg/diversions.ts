import type { Tree } from "../tree/tree";
import { DATABASE } from "./database";
import type { Effect } from "./effect";
import { readLines, writeLines } from "./lines";

const DIVERSIONS = `${DATABASE}/diversions`;

export interface Diversion {
    from: string;
    to: string;
    /** The one package whose file stays at `from`. */
    owner: string;
}

export function readDiversions(tree: Tree): Diversion[] {
    const lines = readLines(tree, DIVERSIONS);
    return lines.flatMap((from, at) => (at % 3 === 0 ? [{ from, to: lines[at + 1]!, owner: lines[at + 2]! }] : []));
}

export function writeDiversions(tree: Tree, diversions: readonly Diversion[]): void {
    writeLines(
        tree,
        DIVERSIONS,
        diversions.flatMap(({ from, to, owner }) => [from, to, owner]),
    );
}

/** Like `dpkg-divert --no-rename`: from now on, the file `from` of any package but `owner` is unpacked as `to`. */
export function divert(tree: Tree, from: string, to: string, owner: string): void {
    writeDiversions(tree, [...readDiversions(tree).filter(other => other.from !== from), { from, to, owner }]);
}

/** Maps each path in the package `name` to its place in the tree. */
export function placesOf(tree: Tree, name: string): (path: string) => string {
    const places = new Map(readDiversions(tree).flatMap(({ from, to, owner }) => (owner === name ? [] : [[from, to]])));
    return path => places.get(path) ?? path;
}

/** A library that moved from /lib to /usr/lib diverts its old paths, so that removing its predecessor deletes nothing. */
export const movedLibrary: Effect = {
    preinst(tree, deb) {
        for (const { path } of deb.entries) {
            const old = /^\/usr(\/lib\/[^/]+\/lib[^/]+\.so\.[\d.]+)$/.exec(path)?.[1];
            if (old) divert(tree, old, `${old}.usr-is-merged`, deb.name);
        }
    },
};
