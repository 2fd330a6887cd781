import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { HUB } from "../../stages/container-image";
import { compileC, cToolchainStage } from "../../toolchain/c";
import type { PlanRecipe } from "../recipe";

export const helloWorld: PlanRecipe = async inputs => {
    const toolchain = await cToolchainStage(inputs);
    return {
        code: import.meta.filename,
        description: "Drydock's own greeting program for linux/amd64; not the image of that name on Docker Hub",
        labels: { "org.opencontainers.image.licenses": "MIT" },
        cmd: ["/hello"],
        needs: [toolchain],
        async run(build) {
            const [sources, output] = [[join(HUB, "hello-world/hello.c")], join(build.work, "hello")];
            await compileC(toolchain, { kind: "freestanding", sources, output, flags: ["-Os"] }, build);
            build.root.write("/hello", await readFile(output), { mode: 0o755 });
        },
    };
};
