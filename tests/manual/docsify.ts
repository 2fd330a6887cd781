/** The parts of Docsify that the served manual finds in its window. */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { join } from "node:path";
import { root } from "../../src/shared/node/project";

const folder = join(root, "node_modules/docsify");
const load = (path: string): Promise<unknown> => import(/* @vite-ignore */ pathToFileURL(path).href);

export const { slugify } = (await load(join(folder, "src/core/render/slugify.js"))) as {
    slugify: ((heading: string) => string) & { clear(): void };
};

export const { lexer } = (await load(createRequire(`${folder}/`).resolve("marked"))) as {
    lexer(markdown: string): { type: string; text?: string }[];
};
