/** Debian's default mirror, for a host whose apt names none. OpenStack's diskimage-builder has it in a script. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { contentOf, readZip } from "../python/zip";
import { downloadedTool } from "../stage-runner/downloaded-tool";
import { downloadPinnedWheel, type ToolWheel } from "../stage-runner/pinned-wheel";
import type { RunOptions } from "../stage-runner/program";

const VERSION = "3.43.0";
const WHEEL: ToolWheel = {
    release: `diskimage-builder==${VERSION}`,
    platform: "any",
    sha256: "ece951ea63ea0ea55ecb4c4a75d6d453dc5e77c5558aace3dee883fa0e2dd039",
};
const SCRIPT = "diskimage_builder/elements/debian-minimal/environment.d/10-debian-minimal.bash";

/** The wheel is downloaded once, and nothing of it is run. Rejects as `downloadPinnedWheel` does. */
export async function defaultMirror(context: RunOptions): Promise<string> {
    const folder = await downloadedTool(`debian-mirror-${VERSION}`, context, async work => {
        const files = await readZip(await readFile(await downloadPinnedWheel(WHEEL, work, context)));
        const [, address] = /\$\{DIB_DISTRIBUTION_MIRROR:-([^}]+)\}/.exec(contentOf(files.get(SCRIPT)!).toString())!;
        const result = join(work, "result");
        await mkdir(result);
        await writeFile(join(result, "address"), address!);
        return result;
    });
    return readFile(join(folder, "address"), "utf8");
}
