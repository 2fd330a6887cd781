import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buildGo } from "../stage-runner/go";
import { hashPath } from "../stage-runner/stage";
import { HUB } from "../stages/container-image";
import { addHostFiles } from "../tree/host-files";
import type { PlanRecipe } from "./recipe";

const SOURCE = join(HUB, "labstore/source");

export const labstore: PlanRecipe = async () => ({
    code: import.meta.filename,
    inputs: [await hashPath(SOURCE)],
    async prepare(build) {
        const program = join(build.work, "labstore");
        await buildGo(SOURCE, program, build);
        build.files.write("/labstore", await readFile(program), { mode: 0o755 });
        // with its tests, which a build context leaves out: students read this source
        await addHostFiles(build.files, SOURCE, "/source");
    },
    run({ root }) {
        for (const name of ["labctl", "labmr", "labmq"]) root.symlink(`/usr/local/bin/${name}`, "labstore");
    },
});
