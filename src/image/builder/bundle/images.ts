/**
 * Container images from a registry, by means of skopeo: found, pinned by digest, fetched, and stored for the page's
 * Docker Hub.
 */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { familiarImage, parseImage } from "../../../shared/domain/image-reference";
import { entryForGuest, GUEST_ARCHITECTURES } from "../../../shared/domain/platform";
import { DrydockError } from "../../../shared/errors";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { parseCatalogue, type Catalogue } from "../../../sandbox/internet/hub/catalogue";
import { isManifestType } from "../../../sandbox/internet/hub/manifest";
import { isRepositoryName, isTag } from "../../../sandbox/internet/hub/names";
import { findHostProgram } from "../stage-runner/host-packages";
import { shareFolder } from "../formats/chunks";
import { run } from "../stage-runner/program";
import { defineStage, type Stage, type Workshop } from "../stage-runner/stage";
import type { BundledImage } from "../pins/bundle-lock";

interface Context {
    log: string;
    signal?: AbortSignal;
}

export const DOCKER_HUB = "docker.io";

const descriptor = v.object({
    digest: v.string(),
    size: v.number(),
    platform: v.optional(v.object({ os: v.string(), architecture: v.string(), variant: v.optional(v.string()) })),
});
const indexSchema = v.object({ manifests: v.array(descriptor) });
const imageSchema = v.object({ mediaType: v.optional(v.string()), config: descriptor, layers: v.array(descriptor) });
const configSchema = v.object({ os: v.string(), architecture: v.string() });

/** The repository of another registry begins with its host. Throws "bundle.image-name". */
export function parseImageName(name: string): { repository: string; tag: string } {
    const { registry, repository: path, tag = "", digest } = parseImage(name);
    const repository = registry === DOCKER_HUB ? path : `${registry}/${path}`;
    if (
        !isRepositoryName(repository) ||
        !isTag(tag) ||
        digest !== undefined ||
        (registry === DOCKER_HUB && path.split("/").length > 2)
    )
        throw new DrydockError(
            "bundle.image-name",
            `"${name}" is not the name of an image in a public registry.`,
            "Write it as students will, such as mongo:8 or ghcr.io/astral-sh/ruff:latest. To take it from elsewhere, add --registry.",
        );
    return { repository, tag };
}

const sha256 = (bytes: Uint8Array | string): string => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;

/** `registry`: "docker.io", "mirror.example:5000", "http://127.0.0.1:5000". */
function skopeo(registry: string) {
    if (!findHostProgram("skopeo"))
        throw new DrydockError(
            "bundle.no-skopeo",
            "Adding images needs the program skopeo, which is not installed.",
            "Install it (apt-get install skopeo) and run this again.",
        );
    const plain = registry.startsWith("http://");
    const host = registry.replace(/^http:\/\//, "");
    const call = (verb: string, argv: string[], options: Context) =>
        run("skopeo", ["--insecure-policy", verb, ...argv], options); // digests are checked, signatures are not
    return {
        inspect: (reference: string, argv: string[], options: Context) =>
            call("inspect", [...argv, `--tls-verify=${!plain}`, `docker://${host}/${reference}`], options),
        copy: (reference: string, folder: string, options: Context) =>
            call(
                "copy",
                ["--preserve-digests", `--src-tls-verify=${!plain}`, `docker://${host}/${reference}`, `dir:${folder}`],
                options,
            ),
    };
}

/**
 * Finds the image for the guest and pins it; fetches only its manifest and configuration. Rejects with
 * "bundle.no-image", "bundle.other-platform".
 */
export async function resolveImage(name: string, from: string, context: Context): Promise<BundledImage> {
    const { tag } = parseImageName(name);
    const { repository, registry: own } = parseImage(name);
    const registry = from === DOCKER_HUB ? own : from;
    const { inspect } = skopeo(registry);
    const raw = async (reference: string, ...argv: string[]): Promise<string> => {
        try {
            return await inspect(reference, ["--raw", ...argv], context);
        } catch (thrown) {
            if (context.signal?.aborted) throw thrown;
            throw new DrydockError(
                "bundle.no-image",
                `${registry} did not provide the image ${name}.`,
                `Check the spelling and the tag, and that you can reach the registry. The full log: ${context.log}`,
                { cause: thrown },
            );
        }
    };
    const top = await raw(`${repository}:${tag}`);
    const index = v.safeParse(indexSchema, JSON.parse(top));
    let digest = sha256(top);
    if (index.success) {
        const real = index.output.manifests.filter(({ platform }) => platform && platform.os !== "unknown");
        const found = entryForGuest(real);
        if (!found)
            throw otherPlatform(
                name,
                real.map(
                    ({ platform }) =>
                        `${platform!.os}/${platform!.architecture}${platform!.variant ? `/${platform!.variant}` : ""}`,
                ),
            );
        digest = found.digest;
    }
    const manifest = index.success ? await raw(`${repository}@${digest}`) : top;
    const image = v.safeParse(imageSchema, JSON.parse(manifest));
    if (!image.success)
        throw new DrydockError(
            "bundle.old-image",
            `${name} is in a format that Docker abandoned in 2017.`,
            "Choose a newer tag.",
            { cause: new v.ValiError(image.issues) },
        );
    if (!index.success) {
        const { os, architecture } = v.parse(
            configSchema,
            JSON.parse(await raw(`${repository}@${digest}`, "--config")),
        );
        if (os !== "linux" || !GUEST_ARCHITECTURES.includes(architecture))
            throw otherPlatform(name, [`${os}/${architecture}`]);
    }
    const blobs = Object.fromEntries(
        [image.output.config, ...image.output.layers].map(blob => [blob.digest, blob.size]),
    );
    return {
        kind: "image",
        name: familiarImage(name),
        registry,
        digest,
        blobs: { [digest]: Buffer.byteLength(manifest), ...blobs },
    };
}

function otherPlatform(name: string, platforms: readonly string[]): DrydockError {
    const there = platforms.length > 0 ? `it has ${[...new Set(platforms)].sort().join(", ")}` : "it names no platform";
    return new DrydockError(
        "bundle.other-platform",
        `${name} has no image for linux/amd64, which the machine in the page needs; ${there}.`,
        "Choose another tag or image.",
    );
}

/** Output: hub/ with catalogue.json and blobs/, as the page's Docker Hub reads it. `taken`: the names of Drydock's own images, built or not. */
export function bundleImagesStage(
    workshop: Workshop,
    images: readonly BundledImage[],
    taken: readonly string[],
): Stage {
    return defineStage(workshop, {
        name: "bundle-images",
        code: [import.meta.filename],
        inputs: [JSON.stringify(images)],
        needs: [],
        async run({ out, log, signal, progress }) {
            const clash = images.find(image => taken.includes(image.name));
            if (clash) throw imageTaken(clash.name);
            await fetchImages(images, join(out, "hub"), { log, signal, progress });
        },
    });
}

export async function fetchImages(
    images: readonly BundledImage[],
    hub: string,
    context: Context & { progress(text: string): void },
): Promise<void> {
    const blobs = join(hub, "blobs/sha256");
    await mkdir(blobs, { recursive: true });
    const catalogue: Catalogue = { format: 1, repositories: [], blobs: {} };
    for (const image of images) {
        context.progress(image.name);
        const { repository, tag } = parseImageName(image.name);
        const work = join(hub, "work");
        await skopeo(image.registry).copy(`${parseImage(image.name).repository}@${image.digest}`, work, context);
        const manifest = await readFile(join(work, "manifest.json"));
        if (sha256(manifest) !== image.digest)
            throw new DrydockError(
                "bundle.image-damaged",
                `${image.name} does not have its pinned digest ${image.digest}.`,
                "Build again. If that fails too, check what the registry serves.",
            );
        await renameWithRetry(join(work, "manifest.json"), join(blobs, image.digest.slice("sha256:".length)));
        for (const file of await readdir(work))
            if (/^[0-9a-f]{64}$/.test(file)) await renameWithRetry(join(work, file), join(blobs, file));
        await rm(work, { recursive: true });
        const { mediaType } = JSON.parse(manifest.toString()) as { mediaType?: string };
        const part: Catalogue = {
            format: 1,
            repositories: [
                {
                    name: repository,
                    description: "Taken in by the instructor.",
                    tags: { [tag]: image.digest as `sha256:${string}` },
                    manifests: {
                        [image.digest]:
                            mediaType && isManifestType(mediaType)
                                ? mediaType
                                : "application/vnd.oci.image.manifest.v1+json",
                    },
                },
            ],
            blobs: image.blobs,
        };
        addCatalogue(catalogue, part);
    }
    await writeCatalogue(hub, catalogue);
}

/** Adds the images of `from` to those of `hub`, which may not exist yet. Rejects with "bundle.image-taken". */
export async function mergeHub(hub: string, from: string): Promise<void> {
    await mkdir(join(hub, "blobs/sha256"), { recursive: true });
    const catalogue: Catalogue = existsSync(join(hub, "catalogue.json"))
        ? parseCatalogue(await readFile(join(hub, "catalogue.json"), "utf8"))
        : { format: 1, repositories: [], blobs: {} };
    addCatalogue(catalogue, parseCatalogue(await readFile(join(from, "catalogue.json"), "utf8")));
    await shareFolder(join(from, "blobs"), join(hub, "blobs"));
    await writeCatalogue(hub, catalogue);
}

const imageTaken = (ref: string): DrydockError =>
    new DrydockError(
        "bundle.image-taken",
        `The page already has a different ${ref}.`,
        "Remove yours with `npm run drydock -- bundle remove image`, or choose another tag.",
    );

/** Throws "bundle.image-taken" if a tag already names another image: lessons rely on those that come with the page. */
function addCatalogue(to: Catalogue, { repositories, blobs }: Catalogue): void {
    for (const repository of repositories) {
        const known = to.repositories.find(({ name }) => name === repository.name);
        if (!known) {
            to.repositories.push(structuredClone(repository));
            continue;
        }
        for (const [tag, digest] of Object.entries(repository.tags)) {
            if (tag in known.tags && known.tags[tag] !== digest)
                throw imageTaken(`${repository.name.replace(/^library\//, "")}:${tag}`);
            known.tags[tag] = digest;
        }
        Object.assign(known.manifests, repository.manifests);
    }
    Object.assign(to.blobs, blobs);
}

/**
 * Parsed before it is written, so that a catalogue the page would refuse never gets there. Renamed into place, because
 * the old file may be a link to a stage's own.
 */
async function writeCatalogue(hub: string, catalogue: Catalogue): Promise<void> {
    catalogue.repositories.sort((a, b) => (a.name < b.name ? -1 : 1));
    const path = join(hub, "catalogue.json");
    await writeFile(`${path}.part`, `${JSON.stringify(parseCatalogue(JSON.stringify(catalogue)), undefined, 1)}\n`);
    await renameWithRetry(`${path}.part`, path);
}
