/** JavaScript packages that the sandbox's own registry serves: fetched by the host's npm, pinned by integrity. */
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { decompress } from "../formats/compression";
import type { PinnedNpmPackage } from "./pinned";
import { run } from "../stage-runner/program";
import { readTar, unpack } from "../tree/tar";

export interface NpmContext {
    log: string;
    signal?: AbortSignal;
}

/** Fields of package.json that an installer needs, and those that `npm view` and `npm search` show. */
const SERVED = [
    "name",
    "version",
    "description",
    "keywords",
    "license",
    "author",
    "homepage",
    "dependencies",
    "optionalDependencies",
    "peerDependencies",
    "peerDependenciesMeta",
    "bundleDependencies",
    "bin",
    "engines",
    "os",
    "cpu",
    "libc",
] as const;

/** One version in the index, as src/sandbox/internet/package-indexes/node-index.ts reads it. */
interface IndexVersion {
    /** The package.json, without what only the package's developers need. */
    manifest: Record<string, unknown>;
    /** Name of the tarball in the bundle's folder. */
    file: string;
    bytes: number;
    unpackedBytes: number;
    fileCount: number;
    integrity: string;
    shasum: string;
}

/** Runs the host's npm without side effects; resolves to what it prints. */
export async function npm(argv: readonly string[], cwd: string, context: NpmContext): Promise<string> {
    try {
        return await run(
            "npm",
            [...argv, "--no-audit", "--no-fund", "--no-update-notifier", "--ignore-scripts", "--loglevel=error"],
            { ...context, cwd },
        );
    } catch (thrown) {
        throw new DrydockError(
            "image.npm",
            "npm could not fetch the JavaScript packages.",
            `Check that you can reach npm's registry. If a version was withdrawn, \`npm run drydock -- image lock\` replaces it. The full log: ${context.log}`,
            { cause: thrown },
        );
    }
}

/** The registry's current versions of these packages and of all that they need. */
export async function resolveNpmPackages(wishes: readonly string[], context: NpmContext): Promise<PinnedNpmPackage[]> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-npm-"));
    try {
        // The first version of a package has its name, where it meets other packages' peer dependencies. Others get an alias.
        const dependencies: Record<string, string> = {};
        for (const [index, wish] of wishes.entries()) {
            const [name = "", range = "*"] = wish.split(/(?<=.)@/);
            if (Object.hasOwn(dependencies, name)) dependencies[`wish-${index}`] = `npm:${wish}`;
            else dependencies[name] = range;
        }
        await writeFile(
            join(folder, "package.json"),
            JSON.stringify({ name: "wishes", version: "1.0.0", private: true, dependencies }),
        );
        // --force: two versions of a package may ask for different versions of a peer
        await npm(["install", "--package-lock-only", "--force"], folder, context);
        return pinnedIn(await readFile(join(folder, "package-lock.json"), "utf8"));
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

interface LockedPackage {
    name?: string;
    version?: string;
    integrity?: string;
    os?: string[];
    cpu?: string[];
}

/** `list`: as in package.json, where "!" excludes. */
const allows = (list: readonly string[] = [], value: string): boolean =>
    list.includes(value) || list.every(one => one.startsWith("!") && one !== `!${value}`);

/** Empty for a package that the guest can run. */
export const platformOf = ({ os, cpu }: LockedPackage = {}): Pick<PinnedNpmPackage, "otherPlatform"> =>
    allows(os, "linux") && allows(cpu, "x64") ? {} : { otherPlatform: { os, cpu } };

/** Each package of a package-lock.json once, by name and version. */
export function pinnedIn(packageLock: string): PinnedNpmPackage[] {
    const { packages } = JSON.parse(packageLock) as { packages: Record<string, LockedPackage> };
    const pinned = new Map<string, PinnedNpmPackage>();
    for (const [path, locked] of Object.entries(packages)) {
        const name = locked.name ?? path.slice(path.lastIndexOf("node_modules/") + "node_modules/".length);
        if (path !== "" && locked.version && locked.integrity)
            pinned.set(`${name}@${locked.version}`, {
                name,
                version: locked.version,
                integrity: locked.integrity,
                ...platformOf(locked),
            });
    }
    return [...pinned].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}

/** The name under which `npm pack` writes a package. */
const tarballOf = ({ name, version }: PinnedNpmPackage): string =>
    `${name.replace("@", "").replace("/", "-")}-${version}.tgz`;

/** Fetches the pinned packages and writes them to `folder` with an `index.json`. */
export async function fetchNpmPackages(
    all: readonly PinnedNpmPackage[],
    folder: string,
    context: NpmContext,
): Promise<void> {
    const pinned = all.filter(({ otherPlatform }) => !otherPlatform);
    const otherPlatforms = all.flatMap(({ name, version, integrity, otherPlatform }) =>
        otherPlatform ? [{ manifest: { name, version, ...otherPlatform }, integrity }] : [],
    );
    await mkdir(folder, { recursive: true });
    // not --json: from npm 12 on, it reports only one version of each package (npm/cli#9247)
    await npm(
        ["pack", "--pack-destination", folder, ...pinned.map(({ name, version }) => `${name}@${version}`)],
        folder,
        context,
    );
    const packages: Record<string, IndexVersion[]> = {};
    for (const one of pinned) {
        const { name, version, integrity } = one;
        const file = tarballOf(one);
        const bytes = await readFile(join(folder, file));
        if (integrity !== `sha512-${createHash("sha512").update(bytes).digest("base64")}`)
            throw new DrydockError(
                "image.npm-damaged",
                `${name} ${version} does not have its pinned hash.`,
                "Build again. If that fails too, check what npm's registry serves.",
            );
        const entries = readTar(await decompress(bytes));
        // the package.json in the archive's top folder, which is not always called "package"
        const files = unpack(entries);
        const own = files.text(files.glob("/*/package.json")[0]!);
        (packages[name] ??= []).push({
            manifest: manifestOf(JSON.parse(own) as Record<string, unknown>),
            file,
            bytes: bytes.length,
            unpackedBytes: entries.reduce((sum, { size }) => sum + size, 0),
            fileCount: entries.length,
            integrity,
            shasum: createHash("sha1").update(bytes).digest("hex"),
        });
    }
    await writeFile(join(folder, "index.json"), `${JSON.stringify({ packages, otherPlatforms })}\n`);
}

/** The manifest as a registry gives it: with `bin` in its long form, and `hasInstallScript`. */
export function manifestOf(own: Record<string, unknown>): Record<string, unknown> {
    const manifest: Record<string, unknown> = {};
    for (const field of SERVED) if (own[field] !== undefined) manifest[field] = own[field];
    if (typeof own.bin === "string") manifest.bin = { [String(own.name).replace(/^@[^/]+\//, "")]: own.bin };
    const scripts = (own.scripts ?? {}) as Record<string, string>;
    if (scripts.preinstall || scripts.install || scripts.postinstall) manifest.hasInstallScript = true;
    return manifest;
}
