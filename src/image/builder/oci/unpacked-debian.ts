import { join } from "node:path";
import { readDeb } from "../formats/deb-file";
import { openDebian } from "../pins/archive/open";
import { Resolver } from "../pins/archive/resolve";
import { SUITE } from "../pins/debian";
import { refuseOlderLists } from "../pins/downgrades";
import { readLock } from "../pins/lock";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";
import { saveTree, unpack } from "../tree/tar";
import { Tree } from "../tree/tree";

/**
 * The mirror's current packages and their dependencies, fetched again when `inputs` change. Output: root.tar, unpacked
 * but not installed.
 */
export const unpackedDebianStage = (
    workshop: Workshop,
    name: string,
    packages: readonly string[],
    inputs: readonly string[] = [],
): Stage =>
    defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: [SUITE, ...packages, ...inputs],
        needs: [],
        async run({ out, log, signal }) {
            const debian = openDebian({ log, signal });
            const lists = await debian.lists();
            refuseOlderLists((await readLock()).debian.base, lists);
            const root = new Tree();
            for (const file of await debian.files(new Resolver(lists.packages).resolve(packages)))
                unpack((await readDeb(file)).entries, root);
            await saveTree(root, join(out, "root.tar"));
        },
    });
