/** The pins of the pack `pip`: Python packages beyond the core's. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { strToU8, zipSync } from "fflate";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { projectOfFile, versionOf } from "../../../sandbox/internet/package-indexes/python-index";
import { sha256 } from "../formats/deb-repository";
import { requirePip } from "../stage-runner/host-packages";
import { run, type RunOptions } from "../stage-runner/program";
import type { PinnedWheel, PipPins, PipWishes } from "./pinned";
import { resolveWheels } from "./wheels";

/** Source archives, and wheels for CPython 3.12 or later on Linux, macOS and Windows with the usual 64-bit CPUs. */
const FOR_OTHER_COMPUTERS =
    /\.tar\.gz$|-(cp3(1[2-9])-cp3\2|\w+-abi3|[\w.]+-none)-(any|win_amd64|macosx.*|.*linux.*_(x86_64|aarch64))\.whl$/;

export const projectOf = ({ filename }: PinnedWheel): string => projectOfFile(filename);

export const releaseOf = (file: PinnedWheel): string => `${projectOf(file)}==${versionOf(file.filename)}`;

const nameAndVersion = (release: string): [string, string] => release.split("==") as [string, string];

/** Pins the source distribution of each "name==version". */
export async function resolveSources(releases: readonly string[], context: RunOptions): Promise<PinnedWheel[]> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-sources-"));
    try {
        for (const release of releases) await downloadSource(...nameAndVersion(release), folder, context);
        const sources: PinnedWheel[] = [];
        for (const filename of (await readdir(folder)).sort())
            sources.push({ filename, sha256: sha256(await readFile(join(folder, filename))) });
        return sources;
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

export async function resolvePip(
    { groups, sources: withoutWheel }: PipWishes,
    { python, wheels: core }: { python: string; wheels: readonly PinnedWheel[] },
    context: RunOptions,
): Promise<PipPins> {
    const work = await mkdtemp(join(tmpdir(), "drydock-pip-"));
    try {
        const sources = await resolveSources(withoutWheel, context);
        for (const release of withoutWheel) await writePlaceholder(...nameAndVersion(release), work);

        // Nothing newer than the core has: a lesson must install the same versions with and without this pack.
        const constraints = join(work, "constraints.txt");
        await writeFile(constraints, core.map(one => `${projectOf(one)}<=${versionOf(one.filename)}\n`).join(""));
        const wheels = new Map<string, PinnedWheel>();
        for (const group of groups) {
            const requirements = ["--constraint", constraints, "--find-links", work, ...group];
            for (const one of await resolveWheels({ python, requirements }, context)) wheels.set(releaseOf(one), one);
        }
        for (const release of [...core.map(releaseOf), ...withoutWheel]) wheels.delete(release);
        const native = [...core, ...wheels.values()].filter(({ filename }) => !filename.endsWith("-any.whl"));
        return {
            wheels: [...wheels.keys()].sort().map(release => wheels.get(release)!),
            sources,
            otherPlatforms: await resolveOtherPlatforms([...native.map(releaseOf), ...withoutWheel], context),
        };
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

async function resolveOtherPlatforms(
    releases: readonly string[],
    context: RunOptions,
): Promise<Record<string, string>> {
    const script = join(root, "src/image/builder/pins/published.py");
    const files = JSON.parse(await run(requirePip(), [script, ...releases], context)) as Record<string, string>;
    return Object.fromEntries(Object.entries(files).filter(([filename]) => FOR_OTHER_COMPUTERS.test(filename)));
}

/** A wheel of metadata alone, so that pip can resolve a dependency on a package that has none. */
async function writePlaceholder(name: string, version: string, folder: string): Promise<void> {
    const stem = `${name.replaceAll("-", "_")}-${version}`;
    const files = {
        [`${stem}.dist-info/METADATA`]: strToU8(`Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n`),
        [`${stem}.dist-info/WHEEL`]: strToU8("Wheel-Version: 1.0\n"),
    };
    await writeFile(join(folder, `${stem}-py3-none-any.whl`), zipSync(files));
}

/** Downloads a source distribution without running any of it. */
export async function downloadSource(
    name: string,
    version: string,
    folder: string,
    context: RunOptions,
): Promise<void> {
    const python = requirePip();
    await run(python, [join(root, "src/image/builder/pins/sdist.py"), name, version], { ...context, cwd: folder });
}

/** Rejects with "image.wheel-damaged". */
export async function fetchSources(pinned: readonly PinnedWheel[], folder: string, context: RunOptions): Promise<void> {
    await mkdir(folder, { recursive: true });
    for (const source of pinned) {
        await downloadSource(projectOf(source), versionOf(source.filename), folder, context);
        if (sha256(await readFile(join(folder, source.filename))) !== source.sha256)
            throw new DrydockError(
                "image.wheel-damaged",
                `${source.filename} does not have its pinned hash.`,
                "Build again. If that fails too, check what pip's index serves.",
            );
    }
}
