import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buildGo } from "../stage-runner/go";
import { HUB } from "../stages/container-image";
import type { PlanRecipe } from "./recipe";

export const dockerfile: PlanRecipe = () => ({
    code: import.meta.filename,
    async prepare(build) {
        const program = join(build.work, "front-end");
        await buildGo(join(HUB, "dockerfile/front-end"), program, build);
        build.files.write("/front-end", await readFile(program), { mode: 0o755 });
    },
});
