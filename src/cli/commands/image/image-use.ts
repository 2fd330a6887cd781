/** `image use` */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { imagesFolder } from "../../../shared/node/cache";
import { makeCurrent, openImage, type BuiltImage } from "../../../image/store/current-image";
import { usage } from "../../../shared/node/usage";
import { openSource } from "../../../hosting/site/image-use/source";
import { downloadImage } from "../../build/site-image";

export async function useImage(argv: string[]): Promise<number> {
    const [named, ...others] = argv;
    if (!named || others.length > 0 || named.startsWith("-"))
        throw usage("image", "use takes one folder or address of a site, or the id of an image in the cache");
    const isCached = /^[\w-]+$/.test(named) && existsSync(join(imagesFolder(), named));
    const { id, folder, manifest } = isCached ? await choose(named) : await downloadImage(openSource(named));
    console.log(`Drydock uses the VM image ${id} now: ${folder}`);
    if (manifest.packs) console.log(`Its packs: ${manifest.packs.map(pack => pack.name).join(", ")}`);
    return 0;
}

async function choose(id: string): Promise<BuiltImage> {
    const image = await openImage(id);
    await makeCurrent(id);
    return image;
}
