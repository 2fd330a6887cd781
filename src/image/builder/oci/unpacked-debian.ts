import { rm } from "node:fs/promises";
import { join } from "node:path";
import { openDebian } from "../pins/archive/open";
import { SUITE } from "../pins/debian";
import { refuseOlderLists } from "../pins/downgrades";
import { readLock } from "../pins/lock";
import { run } from "../stage-runner/program";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";

/**
 * The mirror's current amd64 packages and their dependencies, fetched again when `inputs` change. Needs root. Output:
 * root/, unpacked but not installed. Its etc/ and var/ name this computer and its mirror.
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
            const lists = await openDebian({ log, signal }).lists();
            refuseOlderLists((await readLock()).debian.base, lists);
            const source = lists.sourceLine();
            const flags = ["--mode=root", "--variant=extract", "--architectures=amd64", `--include=${packages.join()}`];
            await run("mmdebstrap", [...flags, SUITE, join(out, "root"), source], { log, signal });
            await rm(join(out, "root/dev"), { recursive: true, force: true });
        },
    });
