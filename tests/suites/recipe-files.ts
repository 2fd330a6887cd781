import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../src/shared/node/project";

const RECIPES = "src/image/builder/recipes";

const all = readdirSync(join(root, RECIPES), { recursive: true, encoding: "utf8" });

/** From the project's root. Empty if the image's recipe is in another's file. */
export const recipeFiles = (image: string): string[] =>
    all.filter(path => path.endsWith(`/${image}.ts`)).map(path => `${RECIPES}/${path}`);
