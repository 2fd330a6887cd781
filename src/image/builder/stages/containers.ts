import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { encodeText } from "../../../shared/bytes/bytes";
import { catalogueOfLayout } from "../../../sandbox/internet/hub/layout";
import { publishImage, type LayoutEntry } from "../formats/oci-folder";
import { defineStage, type Stage } from "../stage-runner/stage";
import { repositoryOf, type ContainerImage } from "./container-images";
import type { Inputs } from "./inputs";

/**
 * Images as the files of a Docker Hub. Output: hub/ as the page's Docker Hub reads it (catalogue.json, blobs/),
 * without the layers that they share with other images.
 */
export function hubStage(
    { workshop }: Inputs,
    name: string,
    images: readonly (readonly [ContainerImage, Stage])[],
): Stage {
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: [JSON.stringify(images.map(([image]) => image))],
        needs: images.map(([, stage]) => stage),
        async run({ out }) {
            await mkdir(join(out, "hub/blobs/sha256"), { recursive: true });
            const manifests: LayoutEntry[] = [];
            for (const [, { folder }] of images) manifests.push(...(await publishImage(folder, join(out, "hub"))));
            const descriptions = Object.fromEntries(images.map(([image]) => [repositoryOf(image), image.contents]));
            const read = async (path: string) =>
                path === "index.json"
                    ? encodeText(JSON.stringify({ schemaVersion: 2, manifests }))
                    : new Uint8Array(await readFile(join(out, "hub", path)));
            await writeFile(
                join(out, "hub/catalogue.json"),
                `${JSON.stringify(await catalogueOfLayout(read, descriptions), undefined, 1)}\n`,
            );
        },
    });
}
