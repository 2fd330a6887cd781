import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buildGo } from "../stage-runner/go";
import { HUB } from "../stages/container-image";
import type { PlanRecipe } from "./recipe";

export const labstore: PlanRecipe = () => ({
    code: import.meta.filename,
    async prepare(build) {
        const program = join(build.work, "labstore");
        await buildGo(join(HUB, "labstore/source"), program, build);
        build.files.write("/labstore", await readFile(program), { mode: 0o755 });
    },
    run({ root }) {
        for (const name of ["labctl", "labmr", "labmq"]) root.symlink(`/usr/local/bin/${name}`, "labstore");
    },
});
