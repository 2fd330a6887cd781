import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { bootstrap } from "../dpkg/bootstrap";
import { readDeb } from "../formats/deb-file";
import { SUITE, type Versions } from "../pins/debian";
import { epochOf } from "../pins/lock";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { addHostFiles } from "../tree/host-files";
import { saveTree } from "../tree/tar";
import { Tree } from "../tree/tree";
import type { Inputs } from "./inputs";

/** Copied into every Debian root: where apt looks for packages, and what dpkg leaves out. */
const SETTINGS = join(root, "vm-images/debian");
/** The path that the source line in there names. */
const KEYRING = "/usr/share/keyrings/debian.lab.asc";

/** A Debian root with exactly these package versions, whose apt uses debian.lab. Output: root.tar. */
export async function debianRootStage(
    { workshop, debian, lock }: Inputs,
    trust: Stage,
    name: string,
    versions: Versions,
): Promise<Stage> {
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: [SUITE, JSON.stringify(versions), await hashPath(SETTINGS)],
        needs: [trust],
        async run({ out, signal, progress }) {
            progress("downloading packages");
            const files = await (await debian()).files(versions);
            signal.throwIfAborted();
            progress("unpacking packages");
            const debs = await Promise.all(files.map(file => readDeb(file)));
            signal.throwIfAborted();

            const tree = new Tree();
            const epoch = Number(epochOf(lock));
            await addHostFiles(tree, SETTINGS, "/");
            await addHostFiles(tree, join(trust.folder, "archive.asc"), KEYRING);
            bootstrap(tree, debs, epoch);
            for (const [, node] of [["/", tree.root] as const, ...tree.walk()])
                node.mtime = Math.min(node.mtime ?? epoch, epoch);
            await saveTree(tree, join(out, "root.tar"), { prefix: "./" });
        },
    });
}
