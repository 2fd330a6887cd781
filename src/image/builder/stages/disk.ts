import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseCatalogue } from "../../../sandbox/internet/hub/catalogue";
import { familiarImage } from "../../../shared/domain/image-reference";
import { root } from "../../../shared/node/project";
import { patchDocker } from "../disk/docker-patches";
import { DockerStore, UnfitLayer, type StoreImage } from "../disk/docker-store";
import { writeExt4 } from "../disk/ext4-writer";
import { trustOnlySandbox } from "../dpkg/authorities";
import { installPackages } from "../dpkg/install";
import { readDeb } from "../formats/deb-file";
import { blobOf, readImageAt, type Configuration } from "../formats/oci-folder";
import type { Versions } from "../pins/debian";
import { epochOf } from "../pins/lock";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { addHostFiles } from "../tree/host-files";
import { loadTree, readTar, unpack } from "../tree/tar";
import type { Tree } from "../tree/tree";
import { repositoryOf, type ContainerImage } from "./container-images";
import type { Inputs } from "./inputs";

const OVERLAY = join(root, "vm-images/rootfs");
const OWN = "/usr/libexec/drydock";

/** What nothing in the guest uses. */
const UNUSED = [
    ...["/var/cache/apt/*", "/var/lib/apt/lists/*", "/var/log/*", "/run/*", "/tmp/*"],
    ...["/etc/machine-id", "/var/lib/dbus/machine-id", "/usr/lib/x86_64-linux-gnu/libcrun.a"],
    ...["/usr/bin/containerd-shim", "/usr/bin/containerd-shim-runc-v1", "/usr/bin/containerd-stress"],
    ...["/usr/share/zoneinfo/right", "/usr/share/zoneinfo/posix"],
];

export interface Preloaded {
    ref: string;
    digest: string;
    bytes: number;
    contents: string;
}

export interface DiskParts {
    guestRoot: Stage;
    git: Stage;
    runtime: Stage;
    agent: Stage;
    /** A hub with the images for the engine's store. */
    preloaded: Stage;
    /** A hub with the images of `bundle add`, whose layers go into the store. */
    added?: Stage;
    trust: Stage;
    /** Has modules.tar. */
    modules: Stage;
}

/** Root, our files and the container images in one ext4. Output: disk.img (up to its last block in use), preloaded.json. */
export async function diskStage(
    { workshop, lock }: Inputs,
    needs: DiskParts,
    images: readonly ContainerImage[],
): Promise<Stage> {
    return defineStage(workshop, {
        name: "disk",
        code: [import.meta.filename],
        inputs: [JSON.stringify(images), await hashPath(OVERLAY)],
        needs: Object.values(needs) as Stage[],
        async run({ out, signal, progress }) {
            const preloaded: Preloaded[] = [];
            const added = needs.added ? await readAdded(join(needs.added.folder, "hub")) : [];
            // no file is later than this, and Python and Java tell by a file's time whether its compiled form is current
            const date = Math.max(Number(epochOf(lock)), ...added.map(createdOf));
            await writeExt4(join(out, "disk.img"), { date }, async store => {
                progress("writing the root");
                const tree = await guestTree(needs, lock.debian.guest);
                await store(tree);
                const engine = new DockerStore(tree, store);
                for (const image of images) {
                    signal.throwIfAborted();
                    progress(`filling the engine's store: ${image.ref}`);
                    const stored = await readFromHub(join(needs.preloaded.folder, "hub"), image);
                    if (image.preloaded === "layers") await engine.addLayers(stored);
                    else {
                        const { id, bytes } = await engine.addImage(stored);
                        preloaded.push({ ref: image.ref, digest: id, bytes, contents: image.contents });
                    }
                }
                for (const image of added) {
                    progress(`filling the engine's store: ${image.ref}`);
                    await engine.addLayers(image).catch((thrown: unknown) => {
                        if (!(thrown instanceof UnfitLayer)) throw thrown;
                        workshop.report.note(
                            `A part of ${image.ref} will be unpacked by each pull: ${thrown.message}.`,
                        );
                    });
                }
                return tree;
            });
            await writeFile(join(out, "preloaded.json"), JSON.stringify(preloaded));
        },
    });
}

async function guestTree(parts: DiskParts, versions: Versions): Promise<Tree> {
    const tree = await loadTree(join(parts.guestRoot.folder, "root.tar"));
    const install = async (stage: Stage, name: string, to: string, mode = 0o755): Promise<void> =>
        tree.write(to, await readFile(join(stage.folder, name)), { mode });
    installPackages(tree, [await readDeb(join(parts.git.folder, "git.deb"))]);
    unpack(readTar(await readFile(join(parts.modules.folder, "modules.tar"))), tree);
    await addHostFiles(tree, OVERLAY, "/");
    tree.mkdir("/workspace");
    tree.symlink("/etc/localtime", "/usr/share/zoneinfo/Etc/UTC");

    patchDocker(tree);

    await install(parts.agent, "agent", `${OWN}/agent`);
    await install(parts.runtime, "runtime", `${OWN}/runtime`);
    await install(parts.runtime, "crun-errors.so", `${OWN}/crun-errors.so`, 0o644);
    await install(parts.runtime, "shim", `${OWN}/bin/containerd-shim-runc-v2`);
    await install(parts.runtime, "setkey", `${OWN}/setkey`);
    tree.symlink(`${OWN}/bin/runc`, "../runtime");
    for (const [plugin, metadata] of Object.entries(pluginMetadata(versions))) {
        await install(parts.runtime, "plugin", `/usr/local/lib/docker/cli-plugins/${plugin}`);
        tree.write(`${OWN}/plugins/${plugin}.json`, `${JSON.stringify(metadata, undefined, 5)}\n`);
    }

    await install(parts.trust, "ca.crt", "/etc/drydock/authority/ca.crt", 0o644);
    await install(parts.trust, "ca.key", "/etc/drydock/authority/ca.key", 0o600);
    tree.symlink("/usr/local/share/ca-certificates/drydock.crt", "/etc/drydock/authority/ca.crt");
    trustOnlySandbox(tree);

    tree.remove(...UNUSED);
    return tree;
}

/** What the client's plugins print for `docker-cli-plugin-metadata`: see vm-images/runtime/plugin.c. */
function pluginMetadata(versions: Versions): Record<string, object> {
    const metadata = (ShortDescription: string, Version: string): object => ({
        SchemaVersion: "0.1.0",
        Vendor: "Docker Inc.",
        Version,
        ShortDescription,
    });
    return {
        "docker-buildx": metadata("Docker Buildx", versions["docker-buildx"]!.replace(/-[^-]*$/, "")),
        "docker-compose": metadata("Docker Compose", versions["docker-compose"]!),
    };
}

async function readFromHub(hub: string, image: ContainerImage): Promise<StoreImage> {
    const { repositories } = parseCatalogue(await readFile(join(hub, "catalogue.json"), "utf8"));
    const repository = repositoryOf(image);
    const digest = repositories.find(({ name }) => name === repository)!.tags[image.ref.split(":")[1]!]!;
    return readImage(hub, { ref: image.ref, repository, digest });
}

async function readAdded(hub: string): Promise<StoreImage[]> {
    const { repositories } = parseCatalogue(await readFile(join(hub, "catalogue.json"), "utf8"));
    return Promise.all(
        repositories.flatMap(({ name, tags }) =>
            Object.entries(tags).map(([tag, digest]) =>
                readImage(hub, { ref: familiarImage(`${name}:${tag}`), repository: name, digest }),
            ),
        ),
    );
}

/** In seconds since 1970. */
const createdOf = ({ configuration }: StoreImage): number =>
    Math.ceil(Date.parse((JSON.parse(configuration.toString()) as Configuration).created ?? "") / 1000) || 0;

async function readImage(
    hub: string,
    { ref, repository, digest }: Pick<StoreImage, "ref" | "repository" | "digest">,
): Promise<StoreImage> {
    const { manifest, layers } = await readImageAt(hub, digest);
    return {
        ref,
        repository,
        digest,
        configuration: await readFile(blobOf(hub, manifest.config.digest)),
        layers: layers.map(({ descriptor, diffId, path }) => ({
            digest: descriptor.digest,
            diffId,
            read: () => readFile(path),
        })),
    };
}
