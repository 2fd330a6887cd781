/** Packages of conda-forge: fetched by the host's micromamba, pinned by their records. */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { findProgram } from "../../../shared/node/build-host.mjs";
import { sha256 } from "../formats/deb-repository";
import { run, type RunOptions } from "../stage-runner/program";
import { condaPackage, type CondaPackage } from "./pinned";

/** That of Debian 13, for which the solver chooses builds on any host. */
const GLIBC = "2.41";

const solutionSchema = v.object({ actions: v.object({ LINK: v.array(condaPackage) }) });

/** `micromamba create` for the guest's platform, with its files below `root`. */
function create(root: string, argv: readonly string[], context: RunOptions): Promise<string> {
    if (!findProgram("micromamba"))
        throw new DrydockError(
            "image.tools-missing",
            "The pack conda needs micromamba, which this computer does not have.",
            "Install it as https://mamba.readthedocs.io describes, or build only the packs that you need.",
        );
    const places = ["--root-prefix", root, "--name", "guest", "--platform", "linux-64"];
    return run("micromamba", ["create", "--yes", "--override-channels", "--channel=conda-forge", ...places, ...argv], {
        ...context,
        env: { CONDA_OVERRIDE_GLIBC: GLIBC, CONDA_PKGS_DIRS: join(root, "pkgs") },
    });
}

export async function resolveConda(environments: readonly string[][], context: RunOptions): Promise<CondaPackage[]> {
    const root = await mkdtemp(join(tmpdir(), "drydock-conda-"));
    const pins = new Map<string, CondaPackage>();
    try {
        for (const specs of environments) {
            const printed = await create(root, ["--dry-run", "--json", ...specs], context);
            for (const pin of v.parse(solutionSchema, JSON.parse(printed)).actions.LINK) pins.set(pin.fn, pin);
        }
    } finally {
        await rm(root, { recursive: true, force: true });
    }
    return [...pins.values()].sort((one, other) => (one.fn < other.fn ? -1 : 1));
}

/** Resolves to the packages' files below `work`, in their order. Each has its content in a folder beside it. */
export async function downloadConda(
    pins: readonly CondaPackage[],
    work: string,
    context: RunOptions,
): Promise<string[]> {
    for (let left = pins; left.length > 0;) {
        // an environment has one version of each package
        const some = [...new Map(left.map(pin => [pin.name, pin])).values()];
        const specs = some.map(({ name, version, build }) => `${name}=${version}=${build}`);
        await create(work, ["--download-only", "--no-deps", ...specs], context);
        left = left.filter(pin => !some.includes(pin));
    }
    // the layout of its cache depends on its version
    const paths = await readdir(join(work, "pkgs"), { recursive: true });
    const files = pins.map(({ fn }) => join(work, "pkgs", paths.find(path => basename(path) === fn) ?? fn));
    for (const [index, pin] of pins.entries())
        if (sha256(await readFile(files[index]!)) !== pin.sha256)
            throw new DrydockError(
                "image.conda-damaged",
                `${pin.fn} does not have its pinned hash.`,
                "Build again. If that fails too, check what your mirror of conda-forge serves.",
            );
    return files;
}
