/** The images of uv: the two programs of its wheel. */
import { readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { contentOf, readZip } from "../python/zip";
import { imageWheelsStage } from "../stages/image-wheels";
import type { PlanRecipe } from "./recipe";

const uvIn =
    (folder: string): PlanRecipe =>
    inputs => {
        const wheels = imageWheelsStage(inputs, "uv")!;
        const { filename } = inputs.lock.imageWheels!.uv![0]!;
        return {
            code: import.meta.filename,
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

export const uv = uvIn("/");
export const uvWithPython = uvIn("/usr/local/bin");
