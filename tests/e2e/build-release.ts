/** An earlier release's site. It needs the clone's history. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { withBuildLock } from "../../src/image/builder/stage-runner/build-lock";
import { silentReporter } from "../../src/image/builder/stage-runner/reporter";
import { cacheFolder } from "../../src/shared/node/cache";
import { root } from "../../src/shared/node/project";

/** Folders. */
export interface BuiltSite {
    dist: string;
    image: string;
}

/** Builds the release's page and image from its own sources, once for each cache. */
export async function buildRelease(commit: string): Promise<BuiltSite> {
    const folder = join(cacheFolder(), `release-${commit}`);
    const [source, cache] = [join(folder, "source"), join(folder, "cache")];
    const [dist, current] = [join(source, "dist"), join(cache, "images/current")];
    // Vitest's variables would make Vite build for tests
    const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST.*|NODE_ENV|TEST)$/.test(name));
    const env = { ...Object.fromEntries(inherited), DRYDOCK_CACHE: cache };
    const run = (script: string) =>
        promisify(execFile)("bash", ["-eo", "pipefail", "-c", script, root], { cwd: source, env, maxBuffer: Infinity });
    await mkdir(source, { recursive: true });
    // test files that run side by side ask for the same release
    await withBuildLock(`release-${commit}`, { report: silentReporter }, async () => {
        if (!existsSync(join(dist, "index.html")))
            await run(`git -C "$0" archive ${commit} | tar -x; npm ci --ignore-scripts; npx vite build`);
        if (!existsSync(current)) await run("node src/cli/bootstrap.mjs image build core");
    });
    return { dist, image: join(cache, "images", (await readFile(current, "utf8")).trim()) };
}
