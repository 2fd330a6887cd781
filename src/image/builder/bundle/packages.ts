/**
 * Wheels, Debian packages and npm packages for the bundle: each is resolved with its dependencies, by the tool that
 * fetches it during a build.
 */
import { mkdtemp, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { resolveDebItem } from "../pins/resolve-debian";
import { openDebian } from "../pins/archive/open";
import { readLock, readWishes } from "../pins/lock";
import { fetchNpmPackages, resolveNpmPackages } from "../pins/npm-packages";
import { resolveSizedWheels } from "../pins/wheels";
import type { BundleItem } from "../pins/bundle-lock";

interface Context {
    log: string;
    signal?: AbortSignal;
}

async function inTemporaryFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-bundle-"));
    try {
        return await use(folder);
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

/** `name` as pip takes it: "django", "django==5.2". Rejects with "bundle.no-wheel". */
export async function resolveWheel(name: string, context: Context): Promise<BundleItem> {
    const { python } = (await readWishes()).wheels;
    try {
        return { kind: "wheel", name, wheels: await resolveSizedWheels({ python, requirements: [name] }, context) };
    } catch (thrown) {
        if (context.signal?.aborted) throw thrown;
        throw new DrydockError(
            "bundle.no-wheel",
            `pip cannot find a wheel of ${name}, or of a package that it needs, for Python ${python} on Linux for x86-64.`,
            `Check the spelling and the version. Packages without wheels would need compiling, so they cannot be added. The full log: ${context.log}`,
            { cause: thrown },
        );
    }
}

/** What installing `name` adds to the base image. Rejects with "bundle.no-deb". */
export async function resolveDeb(name: string, context: Context): Promise<BundleItem> {
    const [lock, debian] = [await readLock(), openDebian(context)];
    if (!(await debian.lists()).packages.has(name))
        throw new DrydockError(
            "bundle.no-deb",
            `Debian has no package ${name} for amd64.`,
            "Search for it on a Debian system with apt-cache search.",
        );
    return resolveDebItem(debian, lock.debian.base, name);
}

/** `name` as npm takes it: "lodash", "express@4". Fetches it once to learn its size and hash. */
export function resolveNpm(name: string, context: Context): Promise<BundleItem> {
    return inTemporaryFolder(async folder => {
        const pinned = await resolveNpmPackages([name], context);
        await fetchNpmPackages(pinned, folder, context);
        const { packages } = JSON.parse(await readFile(join(folder, "index.json"), "utf8")) as {
            packages: Record<string, { file: string; integrity: string }[]>;
        };
        const files = new Map(
            Object.values(packages)
                .flat()
                .map(({ integrity, file }) => [integrity, file]),
        );
        return {
            kind: "npm",
            name,
            packages: await Promise.all(
                pinned.map(async one => ({
                    ...one,
                    bytes: one.otherPlatform ? 0 : (await stat(join(folder, files.get(one.integrity)!))).size,
                })),
            ),
        };
    });
}
