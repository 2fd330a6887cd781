import type { Tree } from "../tree/tree";
import { bytecodePath, type Python } from "./pyodide";

/**
 * Like `compileall --invalidation-mode unchecked-hash`, for these modules. Such bytecode is never compared with its
 * source, which saves two file lookups a module, and stays valid although all files of a layer get one date.
 */
export async function compileModules(
    tree: Tree,
    paths: readonly string[],
    python: Python,
    { lazyAnnotations = false } = {},
): Promise<void> {
    const compiled = await python.compile(paths.map(path => ({ path, source: tree.read(path), lazyAnnotations })));
    for (const [index, code] of compiled.entries())
        if (code) tree.write(bytecodePath(paths[index]!, python.version), Buffer.from(code));
}

/** The Python files below these folders. */
export const modulesIn = (tree: Tree, ...folders: readonly string[]): string[] =>
    folders
        .flatMap(folder => [...tree.walk(folder)].map(([path]) => path))
        .filter(path => path.endsWith(".py") && tree.get(path, true)?.kind === "file");
