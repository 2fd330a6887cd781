/** Which pack holds what. A pack is built and cached by itself, and joins an image without changing its base. */
import { DrydockError } from "../../../shared/errors";
import { parseImage } from "../../../shared/domain/image-reference";
import { nameOf, offeredImages, repositoryOf, type ContainerImage } from "../stages/container-images";

/** The package indexes of the sandbox's internet, by their folders in an image. */
export type PackageIndex = "python" | "pip" | "debian" | "node" | "go" | "conda";

export interface Pack {
    name: string;
    summary: string;
    images: readonly ContainerImage[];
    index?: PackageIndex;
    /** Packs whose layers its images share. */
    needs: readonly string[];
}

/** The pack that every image has: what the first lessons and images/flask need. */
export const CORE = "core";
/** The images of `bundle add image`. */
export const ADDED_IMAGES = "added-images";

/** Python packages beyond the core's. */
export const PIP = "pip";

/** Stand-ins for the images of the Kubernetes tutorials. */
export const SAMPLES = "samples";

/** micromamba and a part of conda-forge. Only this pack needs micromamba on the host. */
export const CONDA = "conda";

const ALPINE_LIKE = "alpine-like";

/** Packs that any course may use without naming an image: `npm start` builds them after the lessons' own. */
export const GENERAL_PACKS = ["apt", "npm", PIP, ALPINE_LIKE, "dockerfile", SAMPLES, ADDED_IMAGES];

function packNameOf(image: ContainerImage): string {
    if (image.preloaded === "image") return CORE;
    if (image.below === "python") return ALPINE_LIKE;
    return image.pack ?? nameOf(image).replace(/^.*\//, "");
}

function imagePack(name: string): Pack {
    const images = offeredImages.filter(image => packNameOf(image) === name);
    const below = images.flatMap(({ on, below }) => (below === undefined ? (on ?? []) : ALPINE_LIKE));
    const needs = offeredImages.filter(({ folder }) => below.includes(folder)).map(packNameOf);
    return {
        name,
        summary: images[0]!.contents,
        images,
        needs: [...new Set(needs)].filter(one => one !== name && one !== CORE),
    };
}

export const packs: readonly Pack[] = [
    { ...imagePack(CORE), summary: "hello-world, BusyBox, Debian, Python and packages for pip", index: "python" },
    { name: PIP, summary: "more Python packages for pip", images: [], index: "pip", needs: [] },
    { name: "apt", summary: "Debian packages for apt", images: [], index: "debian", needs: [] },
    { name: "npm", summary: "JavaScript packages for npm", images: [], index: "node", needs: [] },
    { name: "go-modules", summary: "Go modules for go get", images: [], index: "go", needs: [] },
    ...[...new Set(offeredImages.map(packNameOf))].filter(name => name !== CORE && name !== CONDA).map(imagePack),
    { ...imagePack(CONDA), summary: "micromamba, with Python and NumPy from conda-forge", index: "conda" },
    { name: ADDED_IMAGES, summary: "the images of `bundle add image`", images: [], needs: [] },
];

/** Throws "pack.unknown". */
export function packNamed(name: string): Pack {
    const pack = packs.find(one => one.name === name);
    if (pack) return pack;
    throw new DrydockError(
        "pack.unknown",
        `There is no pack "${name}".`,
        `Choose from: ${packs.map(one => one.name).join(", ")}.`,
    );
}

/** The core and these packs, each after those that it needs. Throws "pack.unknown". */
export function withNeeds(names: readonly string[]): string[] {
    return [...new Set([CORE, ...names.flatMap(name => [...withNeeds(packNamed(name).needs), name])])];
}

/** The image that fits "redis:8" or "node:alpine" best; undefined for a name that no pack has. */
export function imageNamed(ref: string): ContainerImage | undefined {
    const { repository, tag = "" } = parseImage(ref);
    const named = offeredImages.filter(image => repositoryOf(image) === repository);
    const alike = named.filter(({ below }) => (below !== undefined) === tag.includes("alpine"));
    return (
        named.find(image => image.ref.endsWith(`:${tag}`)) ??
        alike.find(image => ["slim", "fpm"].every(variant => image.ref.includes(variant) === tag.includes(variant))) ??
        alike[0] ??
        named[0]
    );
}

/** The packs beyond the core that hold these images ("redis:8", "node"). Names that no pack has are left out. */
export function packsOfImages(refs: readonly string[]): string[] {
    const names = refs.flatMap(ref => imageNamed(ref) ?? []).map(packNameOf);
    return withNeeds(names).filter(name => name !== CORE);
}
