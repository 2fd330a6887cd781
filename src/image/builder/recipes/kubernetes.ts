import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { HUB } from "../stages/container-image";
import { kubernetesProgramsStage } from "../stages/kubernetes";
import { compileC, cToolchainStage } from "../toolchain/c";
import { addHostFiles } from "../tree/host-files";
import type { PlanRecipe } from "./recipe";

export const kubernetes: PlanRecipe = async inputs => {
    const programs = await kubernetesProgramsStage(inputs.workshop);
    const toolchain = await cToolchainStage(inputs);
    return {
        code: import.meta.filename,
        needs: [programs, toolchain],
        async prepare(build) {
            const [sources, output] = [[join(HUB, "kubernetes/pause.c")], join(build.work, "pause")];
            await compileC(toolchain, { kind: "freestanding", sources, output, flags: ["-Os"] }, build);
            build.files.write("/pause", await readFile(output), { mode: 0o755 });
            for (const name of ["kube", "kubectl", "cni"])
                await addHostFiles(build.files, join(programs.folder, name), `/programs/${name}`, { mode: 0o755 });
        },
    };
};
