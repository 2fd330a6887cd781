import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { bootstrap } from "../dpkg/bootstrap";
import { checkDependencies } from "../dpkg/check";
import { readStatus } from "../dpkg/database";
import { writeDebconf } from "../dpkg/debconf";
import { installPackages } from "../dpkg/install";
import { readDeb } from "../formats/deb-file";
import { SUITE, type Versions } from "../pins/debian";
import { epochOf } from "../pins/lock";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { addHostFiles } from "../tree/host-files";
import { loadTree, saveTree } from "../tree/tar";
import { Tree } from "../tree/tree";
import type { Inputs } from "./inputs";

/** Copied into every Debian root: where apt looks for packages, and what dpkg leaves out. */
const SETTINGS = join(root, "vm-images/debian");
/** The path that the source line in there names. */
const KEYRING = "/usr/share/keyrings/debian.lab.asc";

/**
 * A Debian root with exactly these package versions, whose apt uses debian.lab. Output: root.tar. `smaller`: a root with
 * some of these packages, to start from; nearly all the time goes into decompressing them.
 */
export async function debianRootStage(
    { workshop, debian, lock }: Inputs,
    trust: Stage,
    name: string,
    versions: Versions,
    smaller?: Stage,
): Promise<Stage> {
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: [SUITE, JSON.stringify(versions), await hashPath(SETTINGS)],
        needs: smaller ? [trust, smaller] : [trust],
        async run({ out, signal, progress }) {
            const tree = smaller ? await loadTree(join(smaller.folder, "root.tar")) : new Tree();
            const installed = readStatus(tree);
            const missing = Object.entries(versions).filter(([one]) => !installed.has(one));
            progress("downloading packages");
            const files = await (await debian()).files(Object.fromEntries(missing));
            signal.throwIfAborted();
            progress("unpacking packages");
            const debs = await Promise.all(files.map(file => readDeb(file)));
            signal.throwIfAborted();

            const epoch = Number(epochOf(lock));
            await addHostFiles(tree, SETTINGS, "/");
            await addHostFiles(tree, join(trust.folder, "archive.asc"), KEYRING);
            if (smaller) installPackages(tree, debs);
            else bootstrap(tree, debs, epoch);
            checkDependencies(tree);
            writeDebconf(tree);
            for (const node of [tree.root, ...new Map(tree.walk()).values()]) node.mtime ??= epoch;
            await saveTree(tree, join(out, "root.tar"), { prefix: "./" });
        },
    });
}
