/** For a headless guest: builds a pack when a request needs it. */
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { notBuilt, type UnbuiltPack } from "../../sandbox/internet/packs/unbuilt";
import { canAddPacks, withBuilder } from "./builder";
import { isFixed, lacksPacks } from "./fixed-image";

export async function buildPack(pack: UnbuiltPack): Promise<BuiltImage> {
    const image = await currentImage();
    if (await isFixed(image)) throw await lacksPacks(image, [pack.name]);
    if (!(await canAddPacks(image))) throw notBuilt(pack);
    return withBuilder((builder, building) => builder.image({ packs: [pack.name], onlyAdd: true }, building));
}
