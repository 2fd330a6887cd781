/** Go modules that the sandbox's own proxy serves: fetched by the host's `go`, pinned as in go.sum. */
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import compare from "semver/functions/compare";
import { DrydockError } from "../../../shared/errors";
import { escapedPath, type GoModule } from "../../../sandbox/internet/package-indexes/go-index";
import { ensureGo } from "../stage-runner/go-toolchain";
import { run } from "../stage-runner/program";

/** The Go of the golang image. */
export const GO_VERSION = "1.24";

interface Context {
    log: string;
    signal?: AbortSignal;
}

/** A folder with an empty module, and `go` in it with a module cache of its own. */
async function withGo<T>(
    context: Context,
    use: (module: { folder: string; cache: string; go(...argv: string[]): Promise<string> }) => Promise<T>,
): Promise<T> {
    const program = await ensureGo(context);
    const work = await mkdtemp(join(tmpdir(), "drydock-go-"));
    // beside the module: `go mod tidy` takes all below it for a part of it
    const [folder, cache] = [join(work, "module"), join(work, "cache")];
    const env = { GOMODCACHE: cache, GOFLAGS: "-mod=mod -modcacherw", GOTOOLCHAIN: "local", GOWORK: "off", GOROOT: "" };
    const go = async (...argv: string[]): Promise<string> => {
        try {
            return await run(program, argv, { ...context, cwd: folder, env });
        } catch (thrown) {
            throw new DrydockError(
                "image.go-modules",
                "go could not fetch the Go modules.",
                `Check that you can reach Go's module proxy (go env GOPROXY). The full log: ${context.log}`,
                { cause: thrown },
            );
        }
    };
    try {
        await mkdir(folder);
        await writeFile(join(folder, "go.mod"), `module wishes\n\ngo ${GO_VERSION}\n`);
        return await use({ folder, cache, go });
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

/**
 * All that `go mod tidy` and `go mod download` fetch for a program that imports one of these ("github.com/gorilla/mux@v1.8.1"), as
 * lines of go.sum. Rejects with "image.go-too-new" for a module that the golang image's Go is too old for.
 */
export async function resolveGoModules(wishes: readonly string[], context: Context): Promise<string[]> {
    const pinned = new Set<string>();
    // each on its own: together, some would raise the versions that others need
    for (const wish of wishes)
        await withGo(context, async ({ folder, go }) => {
            const path = wish.replace(/@.*/, "");
            await writeFile(join(folder, "main.go"), `package main\n\nimport _ "${path}"\n\nfunc main() {}\n`);
            await go("get", wish);
            await go("mod", "tidy");
            await go("mod", "download");
            const needed = /^go (\S+)$/m.exec(await readFile(join(folder, "go.mod"), "utf8"))?.[1];
            if (needed !== GO_VERSION)
                throw new DrydockError(
                    "image.go-too-new",
                    `${wish} needs Go ${needed}; the golang image has ${GO_VERSION}.`,
                    `Ask for an older version under "goModules" in vm-images/packages.json.`,
                );
            for (const line of linesOf(await readFile(join(folder, "go.sum"), "utf8"))) pinned.add(line);
        });
    return [...pinned].sort();
}

const linesOf = (goSum: string): string[] => goSum.split("\n").filter(line => line !== "");

/**
 * Fetches what these lines of go.sum name and writes it to `folder` as Go's module cache has it, with an `index.json`. Go compares
 * everything with the lines.
 */
export async function fetchGoModules(pinned: readonly string[], folder: string, context: Context): Promise<void> {
    const modules: Record<string, GoModule> = {};
    await withGo(context, async ({ folder: module, cache, go }) => {
        await writeFile(join(module, "go.sum"), `${pinned.join("\n")}\n`);
        const names = pinned.map(line => line.split(" ").slice(0, 2).join("@"));
        const whole = names.filter(name => !name.endsWith("/go.mod"));
        const named = names.map(name => name.replace(/\/go\.mod$/, "")).filter(name => !whole.includes(name));
        if (whole.length > 0) await go("mod", "download", ...whole);
        if (named.length > 0) await go("list", "-m", ...named);
        for (const name of [...whole, ...named]) {
            const [path, version] = name.split("@") as [string, string];
            const kinds = whole.includes(name) ? ["info", "mod", "zip"] : ["info", "mod"];
            const module = (modules[path] ??= { versions: [], named: [] });
            module[whole.includes(name) ? "versions" : "named"].push(version);
            const at = `${escapedPath(path)}/@v/${escapedPath(version)}`;
            await mkdir(dirname(join(folder, at)), { recursive: true });
            for (const kind of kinds)
                await cp(join(cache, "cache/download", `${at}.${kind}`), join(folder, `${at}.${kind}`));
        }
    });
    for (const module of Object.values(modules)) module.versions.sort(compare);
    const sorted = Object.fromEntries(Object.entries(modules).sort(([a], [b]) => (a < b ? -1 : 1)));
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, "index.json"), `${JSON.stringify({ modules: sorted })}\n`);
}
