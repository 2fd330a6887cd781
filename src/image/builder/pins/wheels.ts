/** Python packages that the sandbox's own index serves: fetched by the host's pip, pinned by hash. */
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectOfFile } from "../../../sandbox/internet/package-indexes/python-index";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import type { PinnedWheel } from "./pinned";
import { metadataOf } from "../python/wheel";
import { requirePip } from "../stage-runner/host-packages";
import { run } from "../stage-runner/program";

/** The minor version of the guest's glibc. */
const GLIBC = 41;

/** Wheels that the guest accepts, best first. From manylinux2014, pip derives the two older names by itself. */
const PLATFORMS = [
    ...Array.from({ length: GLIBC - 4 }, (_, older) => `manylinux_2_${GLIBC - older}_x86_64`),
    "manylinux2014_x86_64",
];

/** Releases up to 1.1 pinned these. */
export const is32BitWheel = ({ filename }: PinnedWheel): boolean => filename.endsWith("_i686.whl");

/** One file of the index, as the page serves it. */
export interface IndexFile {
    filename: string;
    sha256: string;
    bytes: number;
    requiresPython?: string;
    /** sha256 of `<filename>.metadata`, stored beside the wheel (PEP 658). */
    metadataSha256?: string;
}

export interface PythonIndex {
    packages: Record<string, IndexFile[]>;
}

interface Context {
    log: string;
    signal?: AbortSignal;
}

/**
 * Downloads the wheels that fit the guest to `folder`. Requirements are written as on pip's command line. Rejects with
 * "image.wheels".
 */
async function downloadWheels(
    requirements: readonly string[],
    python: string,
    folder: string,
    context: Context,
): Promise<void> {
    const program = requirePip();
    const platform = PLATFORMS.flatMap(name => ["--platform", name]);
    const common = [
        join(root, "src/image/builder/pins/guest_pip.py"),
        python,
        "download",
        "--no-input",
        "--progress-bar",
        "off",
        "--dest",
        folder,
        "--only-binary",
        ":all:",
        "--implementation",
        "cp",
        "--abi",
        `cp${python.replace(".", "")}`,
        "--abi",
        "abi3",
        "--abi",
        "none",
        "--python-version",
        python,
        ...platform,
    ];
    try {
        await run(program, [...common, ...requirements], context);
    } catch (thrown) {
        throw new DrydockError(
            "image.wheels",
            "pip could not download the Python packages.",
            `Check that you can reach pip's index. If a version was withdrawn, \`npm run drydock -- image lock\` replaces it. The full log: ${context.log}`,
            { cause: thrown },
        );
    }
}

const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

interface WheelWishes {
    python: string;
    requirements: readonly string[];
}

/** The index's current versions for these requirements and all that they need. Rejects with "image.wheels". */
export async function resolveSizedWheels(
    { python, requirements }: WheelWishes,
    context: Context,
): Promise<(PinnedWheel & { bytes: number })[]> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-wheels-"));
    try {
        await downloadWheels(requirements, python, folder, context);
        return await Promise.all(
            (await readdir(folder)).sort().map(async filename => {
                const content = await readFile(join(folder, filename));
                return { filename, sha256: sha256(content), bytes: content.length };
            }),
        );
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

export const resolveWheels = async (wishes: WheelWishes, context: Context): Promise<PinnedWheel[]> =>
    (await resolveSizedWheels(wishes, context)).map(({ filename, sha256 }) => ({ filename, sha256 }));

/** Fetches the pinned wheels into `folder`. Rejects with "image.version-gone" for a 32-bit one. */
export async function fetchWheels(
    pinned: readonly PinnedWheel[],
    python: string,
    folder: string,
    context: Context,
): Promise<void> {
    const outdated = pinned.find(is32BitWheel);
    if (outdated)
        throw new DrydockError(
            "image.version-gone",
            `${outdated.filename} is pinned, but the VM no longer runs a 32-bit Python.`,
            "Build without --locked to use the same version for amd64. To pin that for everybody, run `npm run drydock -- bundle add wheel <name>`.",
        );
    await mkdir(folder, { recursive: true });
    const list = join(folder, "requirements.txt");
    for (const round of oneVersionEach(pinned)) {
        const lines = round.map(wheel => {
            const [name, version] = wheel.filename.split("-");
            return `${name}==${version} --hash=sha256:${wheel.sha256}`;
        });
        await writeFile(list, `${lines.join("\n")}\n`);
        await downloadWheels(["--no-deps", "--require-hashes", "-r", list], python, folder, context);
    }
    await rm(list, { force: true });
    for (const { filename, sha256: expected } of pinned)
        if (sha256(await readFile(join(folder, filename))) !== expected)
            throw new DrydockError(
                "image.wheel-damaged",
                `${filename} does not have its pinned hash.`,
                "Build again. If that fails too, check what pip's index serves.",
            );
}

/** Writes `index.json` for the wheels and source archives in `folder`, and each wheel's metadata beside it. */
export async function writeWheelIndex(folder: string): Promise<void> {
    const packages: PythonIndex["packages"] = {};
    for (const filename of (await readdir(folder)).filter(name => /\.(whl|tar\.gz)$/.test(name)).sort()) {
        const bytes = await readFile(join(folder, filename));
        const metadata = filename.endsWith(".whl") ? await metadataOf(filename, bytes) : undefined;
        if (metadata) await writeFile(join(folder, `${filename}.metadata`), metadata);
        (packages[projectOfFile(filename)] ??= []).push({
            filename,
            sha256: sha256(bytes),
            bytes: bytes.length,
            requiresPython: metadata && /^Requires-Python: (.+)$/m.exec(metadata.toString())?.[1],
            metadataSha256: metadata && sha256(metadata),
        });
    }
    await writeFile(
        join(folder, "index.json"),
        `${JSON.stringify({ packages } satisfies PythonIndex, undefined, 1)}\n`,
    );
}

/** pip accepts only one version of a project at a time; a bundle may have several. */
function oneVersionEach(pinned: readonly PinnedWheel[]): PinnedWheel[][] {
    const rounds: PinnedWheel[][] = [];
    const seen = new Map<string, number>();
    for (const wheel of pinned) {
        const project = projectOfFile(wheel.filename);
        const round = seen.get(project) ?? 0;
        seen.set(project, round + 1);
        (rounds[round] ??= []).push(wheel);
    }
    return rounds;
}
