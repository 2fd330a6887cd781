import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { decompress } from "../formats/compression";
import { root } from "../../../shared/node/project";
import { readDeb } from "../formats/deb-file";
import { addCorepack, addNpm, addSqliteAddon, addYarn } from "../node/npm-programs";
import { epochOf, NODE_ADDONS, nodePrograms } from "../pins/lock";
import { fetchNpmProgram } from "../pins/npm-program";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { addHostFiles } from "../tree/host-files";
import { readTar, saveTree, unpack } from "../tree/tar";
import { Tree } from "../tree/tree";
import type { Inputs } from "./inputs";

/** In vm-images/hub/node. */
const OWN_FILES = ["sandbox", "pick-manifest.js"];
const FOLDER = join(root, "vm-images/hub/node");

const stages = new WeakMap<Inputs, Promise<Stage>>();

/** npm, yarn and Corepack at their paths, for the node image and for debian.lab, which get the same stage. Output: files.tar. */
export function npmProgramsStage(inputs: Inputs): Promise<Stage> {
    const stage = stages.get(inputs) ?? define(inputs);
    stages.set(inputs, stage);
    return stage;
}

async function define({ workshop, lock, debian }: Inputs): Promise<Stage> {
    const addons = lock.debian.images[NODE_ADDONS] ?? {};
    return defineStage(workshop, {
        name: "npm-programs",
        code: [import.meta.filename],
        inputs: [
            JSON.stringify([nodePrograms(lock), addons]),
            ...(await Promise.all(OWN_FILES.map(name => hashPath(join(FOLDER, name))))),
        ],
        needs: [],
        async run(context) {
            const [tree, own] = [new Tree(), new Tree()];
            for (const name of OWN_FILES) await addHostFiles(own, join(FOLDER, name), `/${name}`);
            for (const program of nodePrograms(lock)) {
                await fetchNpmProgram(program, context.out, context);
                const file = join(context.out, `${program.name}.tgz`);
                const files = unpack(readTar(await decompress(await readFile(file))));
                await rm(file);
                if (program.name === "npm") addNpm(tree, files, own);
                else if (program.name === "yarn") addYarn(tree, files);
                else addCorepack(tree, files);
            }
            for (const file of await (await debian()).files(addons))
                addSqliteAddon(tree, unpack((await readDeb(file)).entries));
            await saveTree(tree, join(context.out, "files.tar"), { mtime: Number(epochOf(lock)) });
        },
    });
}
