/** Wheels that the build itself needs. The host's pip fetches them, so its index, proxy and certificates apply. */
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { requirePip } from "./host-packages";
import { run, type RunOptions } from "./program";

export interface ToolWheel {
    /** "name==version" */
    release: string;
    /** The wheel's platform tag. */
    platform: string;
    sha256: string;
}

/** Resolves to the wheel's path in `folder`, which must have no other. Rejects with "image.no-pip", or as `run` does. */
export async function downloadPinnedWheel(
    { release, platform, sha256 }: ToolWheel,
    folder: string,
    context: RunOptions,
): Promise<string> {
    await writeFile(join(folder, "requirements.txt"), `${release} --hash=sha256:${sha256}\n`);
    const pip = ["-m", "pip", "download", "--no-input", "--progress-bar=off", "--no-cache-dir", "--no-deps"];
    const wanted = ["--only-binary=:all:", `--platform=${platform}`, "--require-hashes", "-r", "requirements.txt"];
    await run(requirePip(), [...pip, ...wanted, "--dest", "."], { ...context, cwd: folder });
    const wheel = (await readdir(folder)).find(name => name.endsWith(".whl"))!;
    return join(folder, wheel);
}
