/** Being root is not enough for buildah and chroot. Each lack is found here at once, not minutes into a build. */
import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { findProgram, installCommand, whyNoBuild } from "../../../shared/node/build-host.mjs";
import { cacheFolder } from "../../../shared/node/cache";

const OTHERWISE = "Or take the image of a published site: npm run drydock -- image use FOLDER|URL";

/** The first version with `RUN --mount=type=bind`. */
const OLDEST_BUILDAH_MINOR = 24;

/** Call it as root. `overlay`: a stage will mount one in the cache. Rejects with "image.needs-linux" or "image.root-build". */
export async function requireRootBuild({ overlay = false }: { overlay?: boolean } = {}): Promise<void> {
    const why = whyNoBuild();
    if (why) throw new DrydockError(why.code, why.message, why.advice);
    requireBuildah();
    const unshare = installed("unshare", "util-linux");
    const noNamespace = failureOf(unshare, ["--mount", "true"]);
    if (noNamespace)
        throw refusal(
            `a mount namespace, which this system does not allow (${noNamespace})`,
            "In a container, start it with --privileged.",
        );
    await mkdir(cacheFolder(), { recursive: true });
    const work = await mkdtemp(join(cacheFolder(), "probe-"));
    try {
        await writeFile(join(work, "true"), "#!/bin/sh\n", { mode: 0o755 });
        const noExec = failureOf(join(work, "true"), []);
        if (noExec)
            throw refusal(
                `to run programs in ${cacheFolder()}, which failed (${noExec})`,
                "Set DRYDOCK_CACHE to a folder that is not mounted with noexec.",
            );
        if (overlay) await requireOverlay(unshare, work);
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

function requireBuildah(): void {
    const { stdout } = spawnSync(installed("buildah", "buildah"), ["--version"], { encoding: "utf8" });
    const [version, major, minor] = /(\d+)\.(\d+)\S*/.exec(stdout ?? "") ?? ["one that does not tell its version"];
    if (Number(major) > 1 || Number(minor) >= OLDEST_BUILDAH_MINOR) return;
    throw refusal(
        `buildah 1.${OLDEST_BUILDAH_MINOR} or later, and this computer has ${version}`,
        "Install a newer buildah: Debian 12 and Ubuntu 24.04 have one.",
    );
}

async function requireOverlay(unshare: string, work: string): Promise<void> {
    for (const name of ["lower", "upper", "work", "merged"]) await mkdir(join(work, name));
    // relative, because a comma or a colon in the cache's path would split the options
    const mount = ["-t", "overlay", "-o", "lowerdir=lower,upperdir=upper,workdir=work", "overlay", "merged"];
    const failure = failureOf(unshare, ["--mount", installed("mount", "mount"), ...mount], work);
    if (failure)
        throw refusal(
            `an overlay mount in ${cacheFolder()}, which failed (${failure})`,
            "Set DRYDOCK_CACHE to a folder on a local disk; in a container, to a volume.",
        );
}

const refusal = (need: string, advice: string): DrydockError =>
    new DrydockError("image.root-build", `Building this pack needs ${need}.`, `${advice}\n${OTHERWISE}`);

function installed(program: string, debianPackage: string): string {
    const path = findProgram(program);
    if (path) return path;
    const command = installCommand([debianPackage]);
    throw refusal(`the program ${program}`, `Install it${command ? `: ${command}` : "."}`);
}

/** In a few words; undefined if the program succeeds. */
function failureOf(program: string, argv: readonly string[], cwd?: string): string | undefined {
    const { status, signal, error, stderr } = spawnSync(program, argv, { cwd, encoding: "utf8" });
    if (status === 0) return undefined;
    return error?.message ?? (stderr.trim().split("\n")[0] || (signal ?? `status ${status}`));
}
