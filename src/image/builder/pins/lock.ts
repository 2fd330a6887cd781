/**
 * vm-images/packages.json says what is wanted; vm-images/image.lock.json pins its versions and those of its
 * dependencies.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { refuseNewerLock } from "./lock-format";
import { root } from "../../../shared/node/project";
import { fileLine } from "./archive/pinned-files";
import type { Versions } from "./debian";
import {
    condaPackage,
    jarPins,
    jarWishes,
    npmPackage,
    pipPins,
    pipWishes,
    wheel,
    type PinnedNpmPackage,
} from "./pinned";

const versions = v.record(v.string(), v.string());

const wishesSchema = v.object({
    /** Packages in the guest's root, which may name a suite (./other-suites.ts), and those in the base of container images. */
    guest: v.array(v.string()),
    base: v.array(v.string()),
    /** Packages of each container image that adds some to the base, by its folder in vm-images/hub. */
    images: v.record(v.string(), v.array(v.string())),
    /** Images that take only the files of their packages, not what those need. */
    filesOnly: v.array(v.string()),
    /** Java libraries of container images, by the same folders. */
    jars: v.record(v.string(), jarWishes),
    /** Wheels of container images, without their dependencies, which come from Debian. */
    imageWheels: v.record(v.string(), v.array(v.string())),
    /** The same for source distributions: "name==version". */
    imageSources: v.record(v.string(), v.array(v.string())),
    /** The npm in the node image, as npm's registry names it: Debian's consists of 380 packages. */
    npmProgram: v.pipe(v.string(), v.regex(/^npm@\d+\.\d+\.\d+$/)),
    yarnProgram: v.pipe(v.string(), v.regex(/^yarn@1\.\d+\.\d+$/)),
    corepackProgram: v.pipe(v.string(), v.regex(/^corepack@\d+\.\d+\.\d+$/)),
    /** The metapackage that depends on the kernel. */
    kernel: v.string(),
    /** Packages from which the build takes files, without their dependencies: BusyBox, and what C programs link with. */
    tools: v.array(v.string()),
    /** What debian.lab offers. */
    archive: v.array(v.string()),
    /** All that some of these need here, in place of Debian's list, which would bring along tens of megabytes to unpack. */
    archiveNeeds: v.record(v.string(), v.array(v.string())),
    /** Large files that nobody misses, as patterns of paths, by package: an emulated processor takes a second for each megabyte. */
    archiveWithout: v.record(v.string(), v.array(v.string())),
    wheels: v.object({ python: v.string(), requirements: v.array(v.string()) }),
    /** What python.lab offers beyond the core's `wheels`. */
    pip: pipWishes,
    /** What node.lab offers, as `npm install` takes it: "express", "express@4". */
    npm: v.array(v.string()),
    /** What go.lab offers, each with its version: the newest may need a newer Go than the golang image's. */
    goModules: v.array(v.pipe(v.string(), v.regex(/^\S+@v\d\S+$/))),
    /** What conda.lab offers of conda-forge. Each list is solved as an environment of its own. */
    conda: v.array(v.array(v.string())),
});

/** The optional fields are absent in the locks of earlier releases. */
const lockSchema = v.object({
    format: v.literal(1),
    /** The day of the pinning: the date given to files and images made from it. */
    date: v.pipe(v.string(), v.isoDate()),
    debian: v.object({
        guest: versions,
        base: versions,
        /** What each image adds to the base. */
        images: v.record(v.string(), versions),
        /** One package. */
        kernel: v.optional(versions, {}),
        tools: v.optional(versions, {}),
        /** What the packages wanted for debian.lab need beyond the base. */
        archive: versions,
        /** The file of each package above, by "name=version". */
        files: v.optional(v.record(v.string(), fileLine), {}),
    }),
    wheels: v.array(wheel),
    pip: v.optional(pipPins),
    npm: v.array(npmPackage),
    /** Lines of go.sum. */
    goModules: v.array(v.string()),
    conda: v.optional(v.array(condaPackage)),
    npmProgram: npmPackage,
    yarnProgram: v.optional(npmPackage),
    corepackProgram: v.optional(npmPackage),
    jars: v.optional(v.record(v.string(), jarPins)),
    imageWheels: v.optional(v.record(v.string(), v.array(wheel))),
    imageSources: v.optional(v.record(v.string(), v.array(wheel))),
});

export type Wishes = v.InferOutput<typeof wishesSchema>;
export type ImageLock = v.InferOutput<typeof lockSchema>;

const wishesPath = join(root, "vm-images/packages.json");
export const lockPath = join(root, "vm-images/image.lock.json");

async function read<S extends v.GenericSchema>(path: string, schema: S): Promise<v.InferOutput<S>> {
    let content: unknown;
    try {
        content = JSON.parse(await readFile(path, "utf8"));
    } catch (thrown) {
        throw new DrydockError(
            "image.lock-unreadable",
            `${path} cannot be read as JSON.`,
            "Write it again: npm run drydock -- image lock",
            { cause: thrown },
        );
    }
    refuseNewerLock(path, content);
    const parsed = v.safeParse(schema, content);
    if (parsed.success) return parsed.output;
    const problems = parsed.issues.map(issue => `${v.getDotPath(issue) ?? "top"}: ${issue.message}`).join("; ");
    throw new DrydockError(
        "image.lock-unreadable",
        `${path} does not have the expected shape: ${problems}.`,
        "Write it again: npm run drydock -- image lock",
    );
}

export const readWishes = (): Promise<Wishes> => read(wishesPath, wishesSchema);
export const readLock = (path = lockPath): Promise<ImageLock> => read(path, lockSchema);

/** The date for a new lock. */
export const today = (): string => new Date().toISOString().slice(0, 10);

export const saveLock = (lock: ImageLock, path: string): Promise<void> =>
    writeFile(path, `${JSON.stringify(lock, undefined, 4)}\n`);

/** The list under `images` with the Debian packages from which the node image takes compiled addons. */
export const NODE_ADDONS = "node-addons";

export const nodePrograms = ({ npmProgram, yarnProgram, corepackProgram }: ImageLock): PinnedNpmPackage[] =>
    [npmProgram, yarnProgram, corepackProgram].filter(program => program !== undefined);

/** The lock's day, in seconds since 1970. */
export const epochOf = (lock: ImageLock): string => String(Date.parse(lock.date) / 1000);

/** The lists of packages, each with its name. */
const sectionsOf = ({ guest, base, kernel, tools, archive, images }: ImageLock["debian"]): [string, Versions][] => [
    ...Object.entries({ guest, base, kernel, tools, archive }),
    ...Object.entries(images),
];

/**
 * All packages that the lock names. A package has the same version in every list, because they are
 * resolved together.
 */
export const pinnedPackages = (lock: Pick<ImageLock, "debian">): Versions =>
    Object.assign({}, ...sectionsOf(lock.debian).map(([, pinned]) => pinned));

export function differences(before: ImageLock | undefined, after: ImageLock): string[] {
    const flat = (lock: ImageLock) =>
        new Map<string, string>([
            ...sectionsOf(lock.debian).flatMap(([section, pinned]) =>
                Object.entries(pinned).map(([name, version]) => [`${section}: ${name}`, version] as [string, string]),
            ),
            ...nodePrograms(lock).map(({ name, version }) => [`${name} of the node image`, version] as const),
            ...lock.wheels.map(
                pinned => [`wheel: ${pinned.filename.split("-")[0]!}`, pinned.filename] as [string, string],
            ),
            // several versions of one package may exist side by side
            ...(lock.pip ? [...lock.pip.wheels, ...lock.pip.sources] : []).map(
                ({ filename }) => [`pip: ${filename}`, "pinned"] as [string, string],
            ),
            ...lock.npm.map(({ name, version }) => [`npm: ${name}@${version}`, version] as [string, string]),
            ...Object.entries(lock.jars ?? {}).flatMap(([folder, pins]) =>
                Object.entries(pins).map(([name, hash]) => [`${folder}: ${name}`, hash] as const),
            ),
            ...[...Object.entries(lock.imageWheels ?? {}), ...Object.entries(lock.imageSources ?? {})].flatMap(
                ([folder, pins]) => pins.map(({ filename, sha256 }) => [`${folder}: ${filename}`, sha256] as const),
            ),
            ...(lock.conda ?? []).map(({ fn }) => [`conda: ${fn}`, "pinned"] as const),
            ...lock.goModules.map(line => {
                const [path, version] = line.split(" ");
                return [`go: ${path}@${version}`, version] as [string, string];
            }),
        ]);
    const old = before ? flat(before) : new Map<string, string>();
    const now = flat(after);
    const lines: string[] = [];
    for (const [name, version] of now)
        if (old.get(name) !== version) lines.push(`${name} ${old.get(name) ?? "(new)"} -> ${version}`);
    for (const name of old.keys()) if (!now.has(name)) lines.push(`${name} ${old.get(name)} -> (gone)`);
    return lines;
}
