import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { HUB } from "../stages/container-image";
import { compileC, cToolchainStage } from "../toolchain/c";
import type { PlanRecipe } from "./recipe";

export const helloWorld: PlanRecipe = async inputs => {
    const toolchain = await cToolchainStage(inputs);
    return {
        code: import.meta.filename,
        needs: [toolchain],
        async prepare(build) {
            const [sources, output] = [[join(HUB, "hello-world/hello.c")], join(build.work, "hello")];
            await compileC(toolchain, { kind: "freestanding", sources, output, flags: ["-Os"] }, build);
            build.files.write("/hello", await readFile(output), { mode: 0o755 });
        },
    };
};
