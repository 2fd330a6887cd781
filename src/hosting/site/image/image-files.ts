/** The folder vm/ of a site: an image with only some of its packs, whose lists say what it has and what it lacks. */
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { createFileBundle } from "../../../image/store/file-bundle";
import { sha256 } from "../../../image/builder/formats/deb-repository";
import { EMPTY_INDEXES } from "../../../image/builder/packs/assemble";
import { packs as allPacks, PIP, withNeeds, type PackageIndex } from "../../../image/builder/packs/list";
import { INDEX_FORMAT } from "../../../sandbox/internet/bundle-index";
import { readUnbuilt, UNBUILT_PATH, type UnbuiltPack } from "../../../sandbox/internet/packs/unbuilt";
import { basesOf } from "../../../machine/image/bare-base";
import { baseIdOf, basePath } from "../../../machine/image/base";
import type { ImageFile, ImageManifest } from "../../../machine/image/image";
import { bytesOf } from "../content";
import { filesBelow } from "../files-below";
import type { Content, SiteOptions } from "../site-options";
import { baseFiles } from "./base-files";
import { clusterBaseFiles } from "./cluster-base-files";
import { debianPart } from "./debian-part";
import { blobPath } from "./hub-blobs";
import { hubPart, type HubPart } from "./hub-part";
import { pipPackages, pythonPart } from "./python-part";

export interface SiteImage {
    id: string;
    packs: string[];
    /** By path below vm/. */
    files: Map<string, Content>;
    /** Diff ids of the layers of its container images. */
    layers: ReadonlySet<string>;
}

const json = (value: object): string => `${JSON.stringify(value)}\n`;

/** Rejects with "pack.unknown" or "site.pack-missing". */
export async function imageFiles(
    options: Pick<SiteOptions, "image" | "packs" | "debs" | "withoutWheels" | "withoutCheckpoints">,
): Promise<SiteImage> {
    const { folder, manifest } = options.image;
    const packs = new Set(withNeeds(options.packs));
    // an image from before there were packs lists none, and has them all
    const missing = [...packs].filter(name => manifest.packs?.some(pack => pack.name === name) === false);
    if (missing.length > 0)
        throw new DrydockError(
            "site.pack-missing",
            `The VM image lacks packs that the site needs: ${missing.join(", ")}.`,
            `Build them: npm run drydock -- image build ${missing.join(" ")}`,
        );

    const hub = await hubPart(folder, packs);
    const { bases, files } = await baseFiles(folder, manifest, hub.layers, packs, options.withoutCheckpoints);
    for (const digest of Object.keys(hub.catalogue.blobs))
        files.set(blobPath(digest), { file: join(folder, blobPath(digest)) });
    files.set(manifest.internet.hub.path, json(hub.catalogue));
    for (const { name, index } of allPacks)
        if (index !== undefined)
            for (const [path, content] of await indexFiles(index, packs.has(name), options))
                files.set(`internet/${index}/${path}`, content);
    const unbuilt = json({ format: INDEX_FORMAT, packs: await lacking(folder, packs, hub) });
    files.set(UNBUILT_PATH, unbuilt);

    const internet = { ...manifest.internet };
    for (const [name, { path }] of Object.entries(internet) as [keyof typeof internet, ImageFile][]) {
        const content = await bytesOf(files.get(path)!);
        internet[name] = { path, bytes: content.byteLength, sha256: sha256(content) };
    }
    const modules = manifest.modules?.filter(({ pack }) => packs.has(pack));
    for (const { file } of modules ?? []) files.set(file.path, { file: join(folder, file.path) });
    const described: ImageManifest = {
        ...manifest,
        ...bases,
        internet,
        packs: manifest.packs?.filter(({ name }) => packs.has(name)),
        ...(modules && { modules }),
    };
    const id = sha256(json({ ...described, id: unbuilt })).slice(0, 20);
    files.set("image.json", json({ ...described, id }));
    for (const base of basesOf(described)) files.set(basePath(baseIdOf(base)), json({ ...described, id }));
    for (const [path, content] of await clusterBaseFiles(folder, described, [...files.keys()]))
        files.set(path, content);
    // checkpoints of release 318b8ed name such an image by its own id
    if (!manifest.packs) files.set(basePath(manifest.id), json(described));
    return { id, packs: [...packs], files, layers: hub.layers };
}

async function indexFiles(
    index: PackageIndex,
    isWanted: boolean,
    { image, debs, withoutWheels }: Pick<SiteOptions, "image" | "debs" | "withoutWheels">,
): Promise<ReadonlyMap<string, Content>> {
    if (!isWanted) return new Map([["index.json", json({ format: INDEX_FORMAT, ...EMPTY_INDEXES[index] })]]);
    if (index === "python" && withoutWheels) return pythonPart(image.folder, withoutWheels);
    const folder = join(image.folder, "internet", index);
    return (index === "debian" && debs && (await debianPart(folder, debs))) || filesBelow(folder);
}

/** What the image lacks, and what the site leaves out of it. */
async function lacking(folder: string, packs: ReadonlySet<string>, { others }: HubPart): Promise<UnbuiltPack[]> {
    const unbuilt = await readUnbuilt(createFileBundle(folder));
    const ofPip = unbuilt.find(({ name }) => name === PIP)?.packages ?? (await pipPackages(folder));
    return allPacks
        .filter(({ name }) => !packs.has(name))
        .map(({ name, index }) => ({
            name,
            index,
            packages: name === PIP ? ofPip : undefined,
            leftOut: true,
            repositories: [
                ...(unbuilt.find(one => one.name === name)?.repositories ?? []),
                ...(others.get(name) ?? []),
            ],
        }));
}
