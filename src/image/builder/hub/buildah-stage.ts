/** Builds an image that has no recipe, because its install.sh must run the guest's programs. buildah needs Linux and root. */
import { cp, mkdir, rm } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import type { Versions } from "../pins/debian";
import { epochOf } from "../pins/lock";
import { run } from "../stage-runner/program";
import { defineStage, type Stage } from "../stage-runner/stage";
import { HUB } from "../stages/container-image";
import type { Inputs } from "../stages/inputs";
import { joinLayouts, writeLayout } from "./buildah-layout";
import { imageTurn, type PlannedImage } from "./planned-image";

export interface BuildahParts {
    /** Hash of vm-images/hub/common. */
    common: string;
    jars: Stage | undefined;
    wheels: Stage | undefined;
}

export function buildahStage(inputs: Inputs, planned: PlannedImage, parts: BuildahParts): Stage {
    const { workshop, lock } = inputs;
    const { folder, refs, version, packages, parent, below } = planned;
    const { jars, wheels } = parts;
    return defineStage(workshop, {
        name: `hub-${folder}`,
        code: [import.meta.filename],
        inputs: [planned.files, ...(packages ? [parts.common] : []), JSON.stringify([packages, refs])],
        needs: [...below, ...[jars, wheels].filter(stage => stage !== undefined)],
        needsRoot: true,
        turn: imageTurn,
        async run(context) {
            const { out, progress } = context;
            const work = join(out, "work");
            const source = join(work, "source");
            await cp(join(HUB, folder), source, { recursive: true });
            progress("collecting what goes in");
            if (packages) await addPackages(source, packages, inputs);
            if (jars) await cp(jars.folder, join(source, "jars"), { recursive: true });
            if (wheels) await cp(wheels.folder, join(source, "wheels"), { recursive: true });

            progress("building");
            // a separate store: the host's buildah or podman must not be affected
            const store = ["--storage-driver", "vfs", "--root", join(work, "store"), "--runroot", join(work, "run")];
            const buildah = (command: string, ...argv: string[]) =>
                run("buildah", [...store, command, ...argv], { ...context, cwd: dirname(out) });
            if (parent !== undefined) {
                const layout = join(work, "below");
                await joinLayouts(
                    layout,
                    below.map(stage => stage.folder),
                );
                // by a relative path: buildah takes the path after "oci:" for the image's name in its store as well, and a
                // name cannot contain a folder like ".cache" (podman-container-tools/podman#23390, the same code)
                const from = relative(dirname(out), layout);
                await buildah("tag", (await buildah("pull", "--quiet", `oci:${from}:${parent}`)).trim(), parent);
            }
            const options = [
                "--isolation",
                "chroot",
                "--platform",
                "linux/amd64",
                "--pull-never",
                "--format",
                "oci",
                "--timestamp",
                epochOf(lock),
            ];
            await buildah(
                "build",
                ...options,
                ...(version === undefined ? [] : ["--build-arg", `VERSION=${version}`]),
                "--tag",
                refs[0]!,
                source,
            );
            // the "oci" transport would compress
            const pushed = join(work, "pushed");
            await buildah("push", "--disable-compression", refs[0]!, `dir:${pushed}`);
            progress("compressing");
            await writeLayout(pushed, out, refs, below.at(-1)?.folder, context);
            await buildah("rmi", "--all", "--force");
            await rm(work, { recursive: true });
        },
    });
}

async function addFolder(source: string, name: string, fill: (folder: string) => Promise<void>): Promise<void> {
    await mkdir(join(source, name));
    await fill(join(source, name));
}

/** The package files themselves: nothing is downloaded during a build. */
async function addPackages(source: string, versions: Versions, { debian }: Inputs): Promise<void> {
    await cp(join(HUB, "common"), join(source, "common"), { recursive: true });
    await addFolder(source, "packages", async folder => (await debian()).download(versions, folder));
}
