/** The part of an image's Docker Hub that some packs make up. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseImage } from "../../../shared/domain/image-reference";
import { ADDED_IMAGES, CORE, packsOfImages } from "../../../image/builder/packs/list";
import { offeredImages, repositoryOf } from "../../../image/builder/stages/container-images";
import { parseCatalogue, type Catalogue } from "../../../sandbox/internet/hub/catalogue";
import { parseManifest } from "../../../sandbox/internet/hub/manifest";
import type { UnbuiltPack } from "../../../sandbox/internet/packs/unbuilt";
import type { Bytes } from "../../../shared/bytes/bytes";
import { blobPath, diffIdsOf } from "./hub-blobs";

/** A tag that `bundle add` gave to one of Drydock's own repositories goes with that repository. */
export function packOfImage(ref: string): string {
    const { repository } = parseImage(ref);
    if (!offeredImages.some(image => repositoryOf(image) === repository)) return ADDED_IMAGES;
    return packsOfImages([ref]).at(-1) ?? CORE;
}

export interface HubPart {
    catalogue: Catalogue;
    /** Diff ids of all layers of its images. */
    layers: Set<string>;
    /** What the other packs have, by pack. */
    others: Map<string, UnbuiltPack["repositories"]>;
}

/** `folder` holds image.json. */
export async function hubPart(folder: string, packs: ReadonlySet<string>): Promise<HubPart> {
    const whole = parseCatalogue(await readFile(join(folder, "internet/hub/catalogue.json"), "utf8"));
    const read = (digest: string) => readFile(join(folder, blobPath(digest))) as Promise<Bytes>;
    const part: HubPart = {
        catalogue: { ...whole, repositories: [], blobs: {} },
        layers: new Set(),
        others: new Map(),
    };

    async function add(digest: string, mediaType: string, manifests: Record<string, string>): Promise<void> {
        manifests[digest] = mediaType;
        const manifest = parseManifest(await read(digest), mediaType);
        for (const blob of [digest, ...manifest.blobs]) part.catalogue.blobs[blob] = whole.blobs[blob]!;
        for (const child of manifest.manifests) await add(child.digest, child.mediaType, manifests);
        const [config] = manifest.blobs;
        if (config === undefined) return;
        for (const layer of diffIdsOf(String(await read(config)))) part.layers.add(layer);
    }

    for (const { name, description, tags, manifests } of whole.repositories) {
        const kept: Catalogue["repositories"][number] = { name, description, tags: {}, manifests: {} };
        for (const [tag, digest] of Object.entries(tags)) {
            const pack = packOfImage(`${name}:${tag}`);
            if (packs.has(pack)) {
                kept.tags[tag] = digest;
                await add(digest, manifests[digest]!, kept.manifests);
                continue;
            }
            const listed = part.others.get(pack) ?? [];
            part.others.set(pack, listed);
            if (listed.at(-1)?.name !== name) listed.push({ name, description, tags: [] });
            listed.at(-1)!.tags.push(tag);
        }
        if (Object.keys(kept.tags).length > 0) part.catalogue.repositories.push(kept);
    }
    return part;
}
