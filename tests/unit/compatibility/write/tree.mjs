/** The source tree whose own code is run: a release, or the working tree. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

export const tree = resolve(process.argv[2]);

export const has = (...paths) => paths.some(path => existsSync(join(tree, path)));

/** Imports the first of `paths` that the tree has: modules move between releases. */
export const load = (...paths) => import(pathToFileURL(join(tree, paths.find(path => has(path)) ?? paths[0])).href);
