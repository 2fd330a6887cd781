/** The files below /vm/: those of the current image, and the bases of earlier ones, on which checkpoints resume. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isContentAddressed } from "../../shared/domain/content-addressed";
import { locate } from "../../shared/node/file-serving/files";
import { namesOfBase } from "../../image/store/stored-images";

export interface ServedImages {
    /** Folder of the VM image (with image.json), or a function that tells which one is current. */
    image: string | (() => Promise<string>);
    /** Folders of other images whose bases are served too, the preferred first. */
    earlier?: () => Promise<string[]>;
}

export interface VmFile {
    file: string;
    cache: "forever" | "revalidate";
}

/** The lookups under way. Each reads and parses a manifest, and a room has hundreds of requests open at once. */
const lookups = new WeakMap<() => Promise<string>, Promise<string>>();

async function currentFolder({ image }: ServedImages): Promise<string> {
    if (typeof image === "string") return image;
    const lookup = lookups.get(image) ?? image().finally(() => lookups.delete(image));
    lookups.set(image, lookup);
    return lookup;
}

/** `path`: below /vm/, still percent-encoded. undefined: no image has it. */
export async function findVmFile(images: ServedImages, path: string): Promise<VmFile | undefined> {
    const base = /^bases\/([\w-]+)\.json$/.exec(path)?.[1];
    const immutable = isContentAddressed(path);
    const find = async (folder: string): Promise<string | undefined> => {
        // a written site has the manifests of its bases as files
        const stored = await locate(folder, path);
        if (stored !== undefined || base === undefined) return stored;
        return (await namesOfBase(folder)).includes(base) ? locate(folder, "image.json") : undefined;
    };
    let file = await find(await currentFolder(images));
    if (!file && (immutable || base !== undefined))
        for (const folder of (await images.earlier?.()) ?? []) if ((file = await find(folder))) break;
    return file === undefined ? undefined : { file, cache: immutable ? "forever" : "revalidate" };
}

/** Read on each request: the image may be built while the server runs. */
export async function currentImageId(images: ServedImages): Promise<string | undefined> {
    try {
        const manifest: unknown = JSON.parse(await readFile(join(await currentFolder(images), "image.json"), "utf8"));
        return typeof manifest === "object" && manifest !== null && "id" in manifest && typeof manifest.id === "string"
            ? manifest.id
            : undefined;
    } catch {
        return undefined; // no image yet; the page says so when it looks for it
    }
}
