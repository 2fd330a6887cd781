/**
 * Debian 12 and Ubuntu 22.04 and 24.04 package a Go that is too old for our modules. Go publishes its toolchains as
 * modules, which any version can download and verify, so the host's Go fetches a pinned one into the cache.
 */
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { handBack } from "../../../shared/node/as-root";
import { cacheFolder } from "../../../shared/node/cache";
import { withFolderLock } from "../../../shared/process-locks/folder-lock";
import { findHostProgram } from "./host-packages";
import { run, type RunOptions } from "./program";

/** The host's own Go is used from 1.24 on: no go.mod here, and no module that go.lab serves, asks for more. */
export const OLDEST_MINOR = 24;

const RELEASE = "go1.24.13";
const MODULE = "golang.org/toolchain";
const VERSION = `v0.0.1-${RELEASE}.linux-amd64`;
const GO_SUM = `${MODULE} ${VERSION} h1:5sgfUhn9QCgVl4UYj32GrIYFHI3bi2UX55tNfupXwxc=
${MODULE} ${VERSION}/go.mod h1:8wlg68NqwW7eMnI1aABk/C2pDYXj8mrMY4TyRfiLeS0=
`;

/** A module's archive has no executable bits, and cannot hold a nested go.mod under that name. */
const RESTORE = `
chmod -R a+x bin pkg/tool
find . -name _go.mod | while read -r file; do cp "$file" "\${file%_go.mod}go.mod"; done
`;

/** The path of a `go` that is new enough. Rejects with "image.go-toolchain" if one is needed and cannot be fetched. */
export async function ensureGo({ log, signal }: Pick<RunOptions, "log" | "signal">): Promise<string> {
    const host = findHostProgram("go") ?? "go";
    const version = await run(host, ["version"], { log, signal, env: { GOTOOLCHAIN: "local" } });
    if (Number(/go1\.(\d+)/.exec(version)?.[1]) >= OLDEST_MINOR) return host;

    const toolchains = join(cacheFolder(), "toolchains");
    const folder = join(toolchains, RELEASE);
    await mkdir(toolchains, { recursive: true });
    await withFolderLock(toolchains, async () => {
        if (existsSync(folder)) return;
        const work = await mkdtemp(join(toolchains, "download-"));
        try {
            await writeFile(join(work, "go.mod"), "module toolchain\n");
            await writeFile(join(work, "go.sum"), GO_SUM);
            const env = {
                GOMODCACHE: join(work, "cache"),
                GOFLAGS: "-modcacherw",
                GOTOOLCHAIN: "local",
                GOWORK: "off",
            };
            await run(host, ["mod", "download", `${MODULE}@${VERSION}`], { log, signal, cwd: work, env });
            const unpacked = join(env.GOMODCACHE, `${MODULE}@${VERSION}`);
            await run("sh", ["-ec", RESTORE], { log, signal, cwd: unpacked });
            await rename(unpacked, folder);
        } catch (thrown) {
            signal?.throwIfAborted();
            throw new DrydockError(
                "image.go-toolchain",
                `This computer's Go is too old (${version.trim()}), and it could not download ${RELEASE}.`,
                `Check that you can reach Go's module proxy (go env GOPROXY), or install Go 1.${OLDEST_MINOR} or later. The full log: ${log}`,
                { cause: thrown },
            );
        } finally {
            await rm(work, { recursive: true, force: true });
            await handBack(toolchains);
        }
    });
    return join(folder, "bin/go");
}
