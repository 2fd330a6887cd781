/** For an image that is made by running much of its own code, such as a JVM: its install.sh runs in the emulator. */
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { runInGuest } from "../guest-step/run-in-guest";
import { HUB } from "../stages/container-image";
import { imageWheelsStage } from "../stages/image-wheels";
import { jarsStage } from "../stages/jars";
import { addHostFiles } from "../tree/host-files";
import type { Build, Recipe, RecipeInputs } from "./recipe";

/** In MB. Spark's script runs six JVMs at once. */
const MEMORY = 2000;

export interface InstallScript {
    inputs: Pick<Recipe, "needs" | "inputs">;
    /** The script finds the image's folder in /context, with jars/ and wheels/ if it has any, and its packages in /packages. */
    run(build: Build): Promise<void>;
}

export function installScript(inputs: RecipeInputs, folder: string): InstallScript {
    const functions = readFileSync(join(HUB, "common/packages.sh"), "utf8");
    const downloads = { jars: jarsStage(inputs, folder), wheels: imageWheelsStage(inputs, folder) };
    return {
        inputs: { needs: Object.values(downloads).filter(stage => stage !== undefined), inputs: [functions] },
        async run(build) {
            const { root, files, version } = build;
            root.copy("/", "/context", files);
            root.write("/common/packages.sh", functions);
            for (const [name, stage] of Object.entries(downloads))
                if (stage) await addHostFiles(root, stage.folder, `/context/${name}`);
            for (const file of await (await inputs.debian()).files(inputs.lock.debian.images[folder]!))
                root.write(`/packages/${basename(file, ".deb")}.deb`, await readFile(file));
            const script = "bash -eu /context/install.sh";
            const env = [...build.env, `VERSION=${version}`];
            await runInGuest(inputs, build, { script, env, memory: MEMORY, outputs: ["/"] });
            root.remove("/context", "/common", "/packages");
        },
    };
}
