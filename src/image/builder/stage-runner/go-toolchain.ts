/**
 * Debian 12 and Ubuntu 22.04 and 24.04 package a Go that is too old for our modules. Go publishes its toolchains as
 * modules, which any version can download and verify, so the host's Go fetches a fixed release into the cache.
 */
import { chmod, copyFile, readdir, writeFile } from "node:fs/promises";
import { join, sep } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { downloadedTool } from "./downloaded-tool";
import { findHostProgram } from "./host-packages";
import { run, type RunOptions } from "./program";

/** The host's own Go is used from 1.24 on: no go.mod here, and no module that go.lab serves, asks for more. */
export const OLDEST_MINOR = 24;

const RELEASE = "go1.24.13";
const MODULE = "golang.org/toolchain";

/** For go.sum, by Go's name of the host. Go verifies the toolchain of any other host with its checksum database. */
const SUMS: Record<string, string | undefined> = {
    "linux-amd64": "h1:5sgfUhn9QCgVl4UYj32GrIYFHI3bi2UX55tNfupXwxc=",
    "linux-arm64": "h1:l0oOtQpOBay3IDfyGSF3ZLivy3x5c1byllrr/QfyDeM=",
};
const GO_MOD_SUM = "h1:8wlg68NqwW7eMnI1aABk/C2pDYXj8mrMY4TyRfiLeS0=";

type Context = Pick<RunOptions, "log" | "signal">;

/** The path of a `go` that is new enough. Rejects with "image.go-toolchain" if one is needed and cannot be fetched. */
export async function ensureGo({ log, signal }: Context): Promise<string> {
    const host = findHostProgram("go") ?? "go";
    const version = await run(host, ["version"], { log, signal, env: { GOTOOLCHAIN: "local" } });
    if (Number(/go1\.(\d+)/.exec(version)?.[1]) >= OLDEST_MINOR) return host;

    // "go version go1.22.2 darwin/arm64"
    const platform = version.trim().split(" ").at(-1)!.replace("/", "-");
    const folder = await downloadedTool(`${RELEASE}-${platform}`, { signal }, work =>
        download(host, platform, work, { log, signal }).catch((thrown: unknown) => {
            signal?.throwIfAborted();
            throw new DrydockError(
                "image.go-toolchain",
                `This computer's Go is too old (${version.trim()}), and it could not download ${RELEASE}.`,
                `Check that you can reach Go's module proxy (go env GOPROXY), or install Go 1.${OLDEST_MINOR} or later. The full log: ${log}`,
                { cause: thrown },
            );
        }),
    );
    return join(folder, "bin", platform.startsWith("windows-") ? "go.exe" : "go");
}

/** Resolves to the toolchain's folder in `work`. */
async function download(go: string, platform: string, work: string, context: Context): Promise<string> {
    const [version, sum] = [`v0.0.1-${RELEASE}.${platform}`, SUMS[platform]];
    await writeFile(join(work, "go.mod"), "module toolchain\n");
    if (sum)
        await writeFile(
            join(work, "go.sum"),
            `${MODULE} ${version} ${sum}\n${MODULE} ${version}/go.mod ${GO_MOD_SUM}\n`,
        );
    const env = {
        GOMODCACHE: join(work, "cache"),
        GOFLAGS: "-modcacherw",
        GOTOOLCHAIN: "local",
        GOWORK: "off",
    };
    await run(go, ["mod", "download", `${MODULE}@${version}`], { ...context, cwd: work, env });
    const unpacked = join(env.GOMODCACHE, `${MODULE}@${version}`);
    // A module's archive has no executable bits, and cannot hold a nested go.mod under that name.
    for (const name of await readdir(unpacked, { recursive: true })) {
        const path = join(unpacked, name);
        if (name.startsWith(`bin${sep}`) || name.startsWith(join("pkg", "tool"))) await chmod(path, 0o755);
        if (path.endsWith(`${sep}_go.mod`)) await copyFile(path, path.replace(/_go\.mod$/, "go.mod"));
    }
    return unpacked;
}
