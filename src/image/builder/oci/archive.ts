/** An image as one file, in both layouts that engines import: OCI's, and that of `docker save`. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { link, mkdir, rm, stat, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { create } from "tar";

export interface ArchivedImage {
    /** Such as "drydock/sandbox:1.0.0", without a registry. */
    ref: string;
    /** Plain tar files, the lowest first. A push compresses them. */
    layers: readonly string[];
    /** The "config" object of OCI's image configuration. */
    config: Record<string, unknown>;
}

interface Descriptor {
    mediaType: string;
    digest: string;
    size: number;
}

const TYPE = "application/vnd.oci.image";

const pathOf = ({ digest }: Descriptor): string => `blobs/${digest.replace(":", "/")}`;

export interface HostFiles {
    from: string;
    /** Files and folders in `from`. */
    names: readonly string[];
    /** The folder in the layer. */
    to?: string;
    /** Names to leave out. */
    skip?: RegExp;
    /** For all, where the host's executable bits cannot be relied on. */
    mode?: number;
}

/** A tar of the host's files, which root owns and everybody can read. Times stay: a server's ETags are made of them. */
export const writeLayer = (file: string, { from, names, to, skip, mode }: HostFiles): Promise<void> =>
    create(
        {
            file,
            cwd: from,
            prefix: to,
            portable: true,
            filter: path => !skip?.test(basename(path)),
            onWriteEntry({ stat }) {
                stat!.mode = (stat!.mode & ~0o7777) | (mode ?? (stat!.mode & 0o100 ? 0o755 : 0o644));
            },
        },
        [...names],
    );

export async function writeImageArchive(file: string, image: ArchivedImage): Promise<void> {
    const folder = `${file}.layout`;
    await mkdir(join(folder, "blobs/sha256"), { recursive: true });
    async function json(name: string, value: unknown): Promise<string> {
        await writeFile(join(folder, name), JSON.stringify(value));
        return join(folder, name);
    }
    async function blob(type: string, path: string): Promise<Descriptor> {
        const hash = createHash("sha256");
        await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash);
        const { size } = await stat(path);
        const descriptor = { mediaType: `${TYPE}.${type}`, digest: `sha256:${hash.digest("hex")}`, size };
        await link(path, join(folder, pathOf(descriptor)));
        return descriptor;
    }

    const platform = { os: "linux", architecture: "amd64" };
    const layers = await Promise.all(image.layers.map(layer => blob("layer.v1.tar", layer)));
    const rootfs = { type: "layers", diff_ids: layers.map(({ digest }) => digest) };
    const created = new Date().toISOString();
    const config = await blob(
        "config.v1+json",
        await json("config", { ...platform, created, config: image.config, rootfs }),
    );
    const body = { schemaVersion: 2, mediaType: `${TYPE}.manifest.v1+json`, config, layers };
    const manifest = await blob("manifest.v1+json", await json("manifest", body));
    const name = `docker.io/${image.ref}`;
    const annotations = { "io.containerd.image.name": name, "org.opencontainers.image.ref.name": name };
    await json("oci-layout", { imageLayoutVersion: "1.0.0" });
    await json("index.json", { schemaVersion: 2, manifests: [{ ...manifest, platform, annotations }] });
    await json("manifest.json", [{ Config: pathOf(config), RepoTags: [name], Layers: layers.map(pathOf) }]);
    await writeLayer(file, { from: folder, names: ["oci-layout", "index.json", "manifest.json", "blobs"] });
    await rm(folder, { recursive: true });
}
