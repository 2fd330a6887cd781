import type { Deb } from "../formats/deb-file";
import type { Tree } from "../tree/tree";

/** Does to the tree what a maintainer script does at a first installation. */
export type Script = (tree: Tree, deb: Deb) => void;

/**
 * What the maintainer wrote into a package's preinst and postinst; debhelper's snippets need no declaration. A function
 * alone stands for the postinst.
 */
export type Effect = Script | { preinst?: Script; postinst?: Script };

/** By the package's name. */
export type Effects = Readonly<Record<string, Effect>>;

/** For scripts that only handle upgrades, start services, or check something. */
export const nothing: Effect = {};

export const scriptOf = (deb: Deb, name: "preinst" | "postinst"): string =>
    deb.controlFiles.get(name)?.toString() ?? "";
