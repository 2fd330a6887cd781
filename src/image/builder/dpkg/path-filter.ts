import type { TarEntry } from "../tree/tar";
import type { Tree } from "../tree/tree";
import { readLines } from "./lines";

/** Says whether dpkg unpacks an entry, by the options path-exclude and path-include in the tree's dpkg.cfg.d. */
export function pathFilter(tree: Tree): (entry: TarEntry) => boolean {
    const rules = tree
        .glob("/etc/dpkg/dpkg.cfg.d/*")
        .flatMap(path => readLines(tree, path))
        .flatMap(line => {
            const [, kind, pattern] = /^path-(include|exclude)[= ](.+)$/.exec(line) ?? [];
            if (pattern === undefined) return [];
            // here, unlike in a shell, a star also matches slashes
            const source = pattern
                .replace(/[^\w*?]/g, "\\$&")
                .replaceAll("?", ".")
                .replaceAll("*", ".*");
            const start = pattern.replace(/\/*[*?].*/, "");
            return [{ include: kind === "include", fits: new RegExp(`^${source}$`), start }];
        })
        .reverse();
    return ({ path, node }) => {
        if (rules.find(({ fits }) => fits.test(path))?.include ?? true) return true;
        // dpkg keeps every folder and link that an included file could be in
        const mayHoldFiles = node.kind === "folder" || node.kind === "link";
        return mayHoldFiles && rules.some(({ include, start }) => include && path.startsWith(start));
    };
}
