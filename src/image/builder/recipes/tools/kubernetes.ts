import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { HUB } from "../../stages/container-image";
import { kubernetesProgramsStage } from "../../stages/kubernetes";
import { compileC, cToolchainStage } from "../../toolchain/c";
import { addHostFiles } from "../../tree/host-files";
import type { PlanRecipe } from "../recipe";

const HOME = "/opt/kubernetes";

export const kubernetes: PlanRecipe = async inputs => {
    const programs = await kubernetesProgramsStage(inputs.workshop);
    const toolchain = await cToolchainStage(inputs);
    return {
        code: import.meta.filename,
        description:
            "Kubernetes, its add-ons and Helm for linux/amd64, compiled by Drydock. A lesson's setup installs these files in the VM; the image runs no container",
        labels: { "org.opencontainers.image.licenses": "Apache-2.0 AND MIT" },
        copy: { files: HOME },
        cmd: ["/opt/kubernetes/kubectl", "version", "--client"],
        needs: [programs, toolchain],
        async run(build) {
            const [sources, output] = [[join(HUB, "kubernetes/pause.c")], join(build.work, "pause")];
            await compileC(toolchain, { kind: "freestanding", sources, output, flags: ["-Os"] }, build);
            build.root.write(`${HOME}/pause`, await readFile(output), { mode: 0o755 });
            for (const name of ["kube", "kubectl", "cni"])
                await addHostFiles(build.root, join(programs.folder, name), `${HOME}/${name}`, { mode: 0o755 });
        },
    };
};
