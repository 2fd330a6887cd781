/** A recipe builds one container image in Node, as one layer on its parent's. list.ts has all recipes. */
import type { Deb } from "../formats/deb-file";
import type { Stage, StageContext } from "../stage-runner/stage";
import type { Inputs } from "../stages/inputs";
import type { Tree } from "../tree/tree";

/** What a recipe can choose its inputs from. */
export interface RecipeInputs extends Inputs {
    /** The image's version, such as "8.0.2". */
    version: string | undefined;
    /** The files of the smallest Debian, as root.tar. */
    base: Stage;
    trust: Stage;
    /** ICU's data for fewer languages, shared by the images that need it. */
    icu: Stage;
}

export interface Build extends Omit<StageContext, "out"> {
    /** The image's files, which start as the parent's. */
    root: Tree;
    /** The image's folder in vm-images/hub, at "/". */
    files: Tree;
    /** An empty folder on the host, removed after the build. */
    work: string;
    version: string | undefined;
    /** The image's environment, as "NAME=value". */
    env: readonly string[];
    /** The packages that the lock pins for this image. */
    debs(): Promise<Deb[]>;
}

/** Each means what the Dockerfile instruction of that name does. What is left out is the parent's. */
export interface ImageSettings {
    /** For the label org.opencontainers.image.description. */
    description: string;
    labels?: Readonly<Record<string, string>>;
    env?: Readonly<Record<string, string>>;
    user?: string;
    workdir?: string;
    volumes?: readonly string[];
    /** A number is a TCP port. */
    ports?: readonly (number | `${number}/udp`)[];
    stopSignal?: string;
    entrypoint?: string[];
    cmd?: string[];
}

/** By a path in the image's folder: where it goes. A target that ends with a slash is a folder to copy into. */
export type Copies = Readonly<Record<string, string>>;

export interface Recipe extends ImageSettings {
    /** The recipe's module: `import.meta.filename`. With its imports, it is part of the stage's key. */
    code: string;
    /** Stages whose output the recipe reads. */
    needs?: readonly Stage[];
    /** Strings that identify other inputs. The image's folder, its pinned packages and its parent always count. */
    inputs?: readonly string[];
    /** Changes `root`. */
    run?(build: Build): Promise<void> | void;
    /** Copied after `run`. */
    copy?: Copies;
}

/** Called while a build is planned, so it must not build or download anything. */
export type PlanRecipe = (inputs: RecipeInputs) => Recipe | Promise<Recipe>;

/** Docker's default. */
export const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

export const byDrydock = (contents: string): string =>
    `${contents}; built by Drydock, not the image of that name on Docker Hub`;

export const fromDebian = (contents: string): string =>
    `${contents}; built from Debian's packages by Drydock, not the image of that name on Docker Hub`;
