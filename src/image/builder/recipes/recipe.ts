/**
 * A recipe builds a container image in Node. The Dockerfile in the image's folder of vm-images/hub gives its parent,
 * settings and copied files; the recipe stands in for its one RUN instruction. list.ts has all recipes.
 */
import type { Deb } from "../formats/deb-file";
import type { Stage, StageContext } from "../stage-runner/stage";
import type { Inputs } from "../stages/inputs";
import type { Tree } from "../tree/tree";

/** What a recipe can choose its inputs from. */
export interface RecipeInputs extends Inputs {
    /** The files of the smallest Debian, as root.tar. */
    base: Stage;
    trust: Stage;
    /** ICU's data for fewer languages, shared by the images that need it. */
    icu: Stage;
    /** The stage of an earlier image, by its folder in vm-images/hub. */
    stageOf(folder: string): Stage;
}

export interface Build extends Omit<StageContext, "out"> {
    /** The image's files: the parent's, and what the instructions so far have added. */
    root: Tree;
    /** The build context, which COPY reads: the image's folder in vm-images/hub, at "/". */
    files: Tree;
    /** An empty folder on the host, removed after the build. */
    work: string;
    /** The image's version, such as "8.0.2". */
    version: string | undefined;
    /** The packages that the lock pins for this image. */
    debs(): Promise<Deb[]>;
}

export interface Recipe {
    /** The recipe's module: `import.meta.filename`. With its imports, it is part of the stage's key. */
    code: string;
    /** Stages whose output the recipe reads. */
    needs?: readonly Stage[];
    /** Strings that identify other inputs. The image's folder, its pinned packages and its parent always count. */
    inputs?: readonly string[];
    /** Values for the Dockerfile's ARG instructions, besides VERSION. */
    args?: Readonly<Record<string, string>>;
    /** Runs before the first instruction, to add what was compiled to `files`. */
    prepare?(build: Build): Promise<void> | void;
    /** Changes `root`, at the place of the Dockerfile's RUN. A Dockerfile has a RUN if and only if its recipe has this. */
    run?(build: Build): Promise<void> | void;
}

/** Called while a build is planned, so it must not build or download anything. */
export type PlanRecipe = (inputs: RecipeInputs) => Recipe | Promise<Recipe>;
