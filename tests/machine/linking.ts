/** Links what a machine has run, and ships it in a variant of the image, as the build does. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { addModule } from "../../src/image/builder/linked/add-module";
import { link, WHILE_RUNNING } from "../../src/machine/cpu/linking/link";
import type { RecordedPage } from "../../src/machine/cpu/linking/recorder";
import type { ImageManifest, ShippedModule } from "../../src/machine/image/image";

/** The module is for the image `name`. */
export async function linkInto(folder: string, recording: RecordedPage[], name: string): Promise<ShippedModule> {
    const linked = link(recording, WHILE_RUNNING)!;
    return addModule(folder, linked, { name, images: [name], pack: "core" }, 1);
}

/** In place of those that the variant had. */
export async function ship(folder: string, modules: ShippedModule[]): Promise<void> {
    const path = join(folder, "image.json");
    const manifest = JSON.parse(await readFile(path, "utf8")) as ImageManifest;
    await writeFile(path, JSON.stringify({ ...manifest, modules }));
}
