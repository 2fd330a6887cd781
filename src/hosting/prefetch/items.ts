/** The files of each container image and package in a VM image, and what each depends on. `folder` holds image.json. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fieldsOf } from "../../image/builder/formats/deb-repository";
import { createFileBundle } from "../../image/store/file-bundle";
import { parseCatalogue } from "../../sandbox/internet/hub/catalogue";
import { parseManifest } from "../../sandbox/internet/hub/manifest";
import { GO_FOLDER } from "../../sandbox/internet/package-indexes/go-index";
import { NODE_FOLDER, readNodeIndex } from "../../sandbox/internet/package-indexes/node-index";
import {
    normalizedName,
    PIP_FOLDER,
    PYTHON_FOLDER,
    readPythonIndex,
} from "../../sandbox/internet/package-indexes/python-index";
import type { Bytes } from "../../shared/bytes/bytes";
import type { PrefetchItems } from "../../shared/domain/prefetch-list";
import { filesBelow } from "../site/files-below";
import { withDependencies } from "../site/image/debian-dependencies";
import { blobPath, diffIdsOf } from "../site/image/hub-blobs";
import type { DiskFiles } from "./disk-files";

const DEBIAN_FOLDER = "internet/debian/";

/** Bytes. Lessons remove small images and pull them again, so such a layer is fetched even if the disk has it. */
const SMALL_LAYER = 2e6;

export async function imageItems(folder: string, onDisk: DiskFiles["layers"]): Promise<PrefetchItems> {
    const catalogue = parseCatalogue(await readFile(join(folder, "internet/hub/catalogue.json"), "utf8"));
    const read = (digest: string) => readFile(join(folder, blobPath(digest))) as Promise<Bytes>;
    const pathOf = (digest: string): string => `vm/${blobPath(digest)}`;
    const items: PrefetchItems = {};
    for (const [id, files] of onDisk) items[`layer ${id}`] = { files, needs: [] };
    for (const { name, tags, manifests } of catalogue.repositories) {
        for (const [tag, digest] of Object.entries(tags))
            items[`image ${name}:${tag}`] = { files: [], needs: [digest] };
        for (const [digest, type] of Object.entries(manifests)) {
            const manifest = parseManifest(await read(digest), type);
            const [config, ...layers] = manifest.blobs;
            const ids = config === undefined ? [] : diffIdsOf(String(await read(config)));
            const pulled = layers.filter((blob, at) => !onDisk.has(ids[at]!) || catalogue.blobs[blob]! < SMALL_LAYER);
            items[digest] = {
                files: [digest, ...manifest.blobs.slice(0, 1), ...pulled].map(pathOf),
                needs: [...manifest.manifests.map(child => child.digest), ...ids.map(id => `layer ${id}`)],
            };
        }
    }
    return items;
}

/** An index's own name is the key of what every use of it needs. */
export const packageItems = async (folder: string): Promise<PrefetchItems> => ({
    ...(await pythonItems(folder)),
    ...(await nodeItems(folder)),
    ...(await debianItems(folder)),
    debian: await wholeFolder(folder, `${DEBIAN_FOLDER}dists/`),
    go: await wholeFolder(folder, GO_FOLDER),
});

async function wholeFolder(folder: string, below: string): Promise<PrefetchItems[string]> {
    const paths = [...(await filesBelow(join(folder, below))).keys()];
    return { files: paths.filter(path => !path.endsWith(".br")).map(path => `vm/${below}${path}`), needs: [] };
}

const textIfAny = async (file: string): Promise<string> => (existsSync(file) ? readFile(file, "utf8") : "");

async function pythonItems(folder: string): Promise<PrefetchItems> {
    const items: PrefetchItems = {};
    for (const index of [PYTHON_FOLDER, PIP_FOLDER].filter(one => existsSync(join(folder, one))))
        for (const [name, versions] of await readPythonIndex(createFileBundle(folder), index)) {
            const { files, needs } = (items[`python ${name}`] ??= { files: [], needs: [] });
            for (const { filename, metadataSha256 } of versions) {
                const path = index + filename;
                files.push(`vm/${path}`, ...(metadataSha256 ? [`vm/${path}.metadata`] : []));
                const metadata = await textIfAny(join(folder, `${path}.metadata`));
                for (const [line, needed] of metadata.matchAll(/^Requires-Dist: *([\w.-]+).*/gm))
                    if (!/\bextra *==/.test(line)) needs.push(`python ${normalizedName(needed!)}`);
            }
        }
    return items;
}

async function nodeItems(folder: string): Promise<PrefetchItems> {
    const items: PrefetchItems = {};
    for (const [name, versions] of await readNodeIndex(createFileBundle(folder))) {
        const needed = versions.flatMap(({ manifest }) =>
            ["dependencies", "optionalDependencies", "peerDependencies"].flatMap(field =>
                Object.keys(manifest[field] ?? {}),
            ),
        );
        items[`node ${name}`] = {
            files: versions.flatMap(({ file }) => (file ? `vm/${NODE_FOLDER}${file}` : [])),
            needs: [...new Set(needed)].map(one => `node ${one}`),
        };
    }
    return items;
}

async function debianItems(folder: string): Promise<PrefetchItems> {
    const lists = [...(await filesBelow(join(folder, DEBIAN_FOLDER, "dists")))].filter(([path]) =>
        path.endsWith("/Packages"),
    );
    const texts = await Promise.all(lists.map(([, { file }]) => readFile(file, "utf8")));
    const paragraphs = texts.flatMap(text => text.split("\n\n"));
    const all = paragraphs.filter(text => text.trim()).map(fieldsOf);
    const items: PrefetchItems = {};
    for (const fields of all) {
        const name = fields.get("Package")!;
        const recommended = fields.get("Recommends")?.match(/(?<=^|, )[a-z0-9.+-]+/g) ?? [];
        items[`debian ${name}`] = {
            files: [`vm/${DEBIAN_FOLDER}${fields.get("Filename")}`],
            needs: [...withDependencies(all, [name]), ...recommended].map(one => `debian ${one}`),
        };
    }
    return items;
}
