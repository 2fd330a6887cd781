/** The images of uv: the two programs of its wheel. */
import { readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { DrydockError } from "../../../../shared/errors";
import { contentOf, readZip } from "../../python/zip";
import { imageWheelsStage } from "../../stages/image-wheels";
import { byDrydock, type ImageSettings, type PlanRecipe } from "../recipe";

const uvIn =
    (folder: string, settings: ImageSettings): PlanRecipe =>
    inputs => {
        const wheels = imageWheelsStage(inputs, "uv")!;
        const { filename } = inputs.lock.imageWheels!.uv![0]!;
        return {
            code: import.meta.filename,
            ...settings,
            needs: [wheels],
            async run({ root, version }) {
                if (version !== undefined && !filename.startsWith(`uv-${version}-`))
                    throw new DrydockError(
                        "image.tag-untrue",
                        `astral/uv:${version} would hold ${filename}.`,
                        "Correct its version in src/image/builder/stages/container-images.ts.",
                    );
                for (const [path, member] of await readZip(await readFile(join(wheels.folder, filename)))) {
                    const name = posix.basename(path);
                    if (path.includes(".data/scripts/"))
                        root.write(posix.join(folder, name), contentOf(member), { mode: 0o755 });
                    if (path.includes("/licenses/")) root.write(`/usr/share/doc/uv/${name}`, contentOf(member));
                }
            },
        };
    };

export const uv = uvIn("/", {
    description: byDrydock("uv from its wheel on PyPI for linux/amd64, on Debian 13 (trixie)"),
    workdir: "/io",
    entrypoint: ["/uv"],
});
export const uvWithPython = uvIn("/usr/local/bin", {
    description: byDrydock("uv from its wheel on PyPI for linux/amd64, with Python from Debian 13 (trixie)"),
    env: { UV_TOOL_BIN_DIR: "/usr/local/bin" },
    cmd: ["/usr/local/bin/uv"],
});
