/**
 * What an image holds of other people's software, read from the image itself: a build may have replaced the lock's
 * versions, and an image may come from another computer. The pins only fill in what the image does not record.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { ADDED_IMAGES, packNamed, packs as allPacks, withNeeds } from "../builder/packs/list";
import { readPins } from "../builder/pins/pins";
import { parseCatalogue } from "../../sandbox/internet/hub/catalogue";
import { parseManifest } from "../../machine/image/manifest";
import type { Section } from "./components";
import { readBase } from "./image/base";
import { ContainerReader } from "./image/containers";
import { readIndexSection } from "./image/indexes";

export interface Inventory {
    /** The image's id. */
    id: string;
    base: Section[];
    packs: { name: string; sections: Section[] }[];
}

/**
 * `folder` has image.json. `packs`: default all that it has; the core and what they need are added. Rejects with
 * "pack.unknown" or "licenses.unreadable".
 */
export async function readInventory(folder: string, packs?: readonly string[]): Promise<Inventory> {
    const wanted = withNeeds(packs ?? allPacks.map(({ name }) => name));
    const { lock } = await readPins();
    try {
        const manifest = parseManifest(await readFile(join(folder, "image.json"), "utf8"));
        const catalogue = parseCatalogue(await readFile(join(folder, manifest.internet.hub.path), "utf8"));
        const { sections: base, guest } = await readBase(folder, manifest, lock);
        const containers = new ContainerReader(folder, catalogue, lock, guest);
        const inventory: Inventory = { id: manifest.id, base, packs: [] };
        for (const { name, images, index } of wanted.map(packNamed)) {
            if (manifest.packs && !manifest.packs.some(pack => pack.name === name)) continue;
            if (index && !manifest.internet[index]) continue;
            const sections = name === ADDED_IMAGES ? containers.added() : [];
            for (const image of images) sections.push(...(await containers.sectionsOf(image)));
            if (index) sections.push(await readIndexSection(index, folder, lock));
            inventory.packs.push({ name, sections });
        }
        return inventory;
    } catch (thrown) {
        throw new DrydockError(
            "licenses.unreadable",
            `The packages of the VM image in ${folder} cannot be listed.`,
            "The image is incomplete or damaged. Build it again, or get it again from its site.",
            { cause: thrown },
        );
    }
}
