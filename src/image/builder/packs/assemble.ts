/** An image is a base and packs, linked into one self-contained folder. That takes a second and almost no space. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { INDEX_FORMAT } from "../../../sandbox/internet/bundle-index";
import { UNBUILT_PATH, type UnbuiltPack } from "../../../sandbox/internet/packs/unbuilt";
import { ChunkTable } from "../../../machine/image/chunk-table";
import { baseIdOf } from "../../../machine/image/base";
import type { BaseManifest, ImageFile, ImageManifest, ShippedModule } from "../../../machine/image/image";
import { mergeHub } from "../bundle/images";
import { shareFolder } from "../formats/chunks";
import { readBase } from "../stages/base";
import { hashOf } from "../stage-runner/stage";
import type { PackageIndex } from "./list";
import { readPack } from "./pack-stage";

export interface ImageContent {
    /** Folders of finished stages. */
    base: string;
    bareBase?: string | undefined;
    packs: readonly string[];
    unbuilt: readonly UnbuiltPack[];
    /** Without it, a page prefetches nothing. */
    prefetch?: string | undefined;
    modules?: readonly string[] | undefined;
}

/** In each of the folders `modules`. */
export const MODULE_RECORD = "module.json";

/** In the folder `prefetch`. */
export const PREFETCH_LIST = "chunks.json";

/** The manifest names every index, so one whose pack is not built is there, and empty. */
export const EMPTY_INDEXES: Record<PackageIndex, object> = {
    python: { packages: {} },
    pip: { packages: {} },
    debian: { files: {}, packages: [] },
    node: { packages: {} },
    go: { modules: {} },
    conda: { packages: [] },
};

/** The manifest, as far as it is known without assembling the image. The id depends on content alone. */
export async function describeImage(content: ImageContent): Promise<Omit<ImageManifest, "internet">> {
    const { manifest } = await readBase(content.base);
    const packs = await Promise.all(content.packs.map(readPack));
    const list = content.prefetch === undefined ? "[]" : await readFile(join(content.prefetch, PREFETCH_LIST), "utf8");
    const prefetch = JSON.parse(list) as number[];
    const bareBase =
        content.bareBase === undefined ? undefined : await describeBare(content.bareBase, content.base, prefetch);
    // the snapshot's file tells a compressed base from the same one before
    const bases = (bareBase ? [manifest, bareBase] : [manifest]).map(one => baseIdOf(one) + one.snapshot.file.sha256);
    const modules = await Promise.all((content.modules ?? []).map(readModule));
    const id = hashOf(...bases, JSON.stringify([packs, content.unbuilt, prefetch, ...modules])).slice(0, 20);
    return { ...manifest, id, disk: { ...manifest.disk, prefetch }, ...(bareBase && { bareBase }), packs, modules };
}

const readModule = async (folder: string): Promise<ShippedModule> =>
    JSON.parse(await readFile(join(folder, MODULE_RECORD), "utf8")) as ShippedModule;

/** It has no list of its own, so it prefetches those of the main base's chunks that its disk has in the same place. */
async function describeBare(folder: string, main: string, prefetch: readonly number[]): Promise<BaseManifest> {
    const { manifest } = await readBase(folder);
    if (prefetch.length === 0) return manifest;
    const [own, other] = [await tableOf(folder), await tableOf(main)];
    const shared = prefetch.filter(chunk => own.hash(chunk) === other.hash(chunk));
    return { ...manifest, disk: { ...manifest.disk, prefetch: shared } };
}

async function tableOf(base: string): Promise<ChunkTable> {
    const { table, chunkBytes } = (await readBase(base)).manifest.disk;
    return new ChunkTable(await readFile(join(base, table.path)), chunkBytes);
}

export async function assemble(folder: string, content: ImageContent): Promise<void> {
    for (const base of [content.base, content.bareBase].filter(one => one !== undefined))
        for (const name of ["files", "disk"]) await shareFolder(join(base, name), join(folder, name));
    for (const module of content.modules ?? []) await shareFolder(join(module, "files"), join(folder, "files"));
    for (const pack of content.packs)
        for (const name of await readdir(join(pack, "internet"))) {
            const [from, to] = [join(pack, "internet", name), join(folder, "internet", name)];
            await (name === "hub" ? mergeHub(to, from) : shareFolder(from, to));
        }
    const write = async (path: string, value: object): Promise<void> => {
        await mkdir(dirname(join(folder, path)), { recursive: true });
        await writeFile(join(folder, path), `${JSON.stringify(value, undefined, 1)}\n`);
    };
    const index = async (name: PackageIndex): Promise<ImageFile> => {
        const path = `internet/${name}/index.json`;
        if (!existsSync(join(folder, path))) await write(path, { format: INDEX_FORMAT, ...EMPTY_INDEXES[name] });
        return fileInPlace(folder, path);
    };
    await write(UNBUILT_PATH, { format: INDEX_FORMAT, packs: content.unbuilt });
    const manifest: ImageManifest = {
        ...(await describeImage(content)),
        internet: {
            python: await index("python"),
            pip: await index("pip"),
            debian: await index("debian"),
            node: await index("node"),
            go: await index("go"),
            conda: await index("conda"),
            hub: await fileInPlace(folder, "internet/hub/catalogue.json"),
        },
    };
    await write("image.json", manifest);
}

/** A list stays in the same folder as the files it lists; its hash is in the manifest. */
async function fileInPlace(folder: string, path: string): Promise<ImageFile> {
    const bytes = await readFile(join(folder, path));
    return { path, bytes: bytes.length, sha256: createHash("sha256").update(bytes).digest("hex") };
}
