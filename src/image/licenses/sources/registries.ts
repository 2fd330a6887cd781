/** Sources of packages for pip, npm and go. Those that the image does not have come through the host's own clients. */
import { copyFile, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fetchGoModules } from "../../builder/pins/go-modules";
import { npm } from "../../builder/pins/npm-packages";
import { downloadSource } from "../../builder/pins/pip";
import type { RunOptions } from "../../builder/stage-runner/program";
import { escapedPath } from "../../../sandbox/internet/package-indexes/go-index";
import type { GoComponent, NpmComponent, PythonComponent } from "../components";
import { hashFile } from "./collection";

export interface FetchContext extends RunOptions {
    /** Folder of the VM image. */
    image: string;
}

/** A wheel without compiled code is its own source. */
export async function fetchPython(
    { name, version, wheel }: PythonComponent,
    into: string,
    context: FetchContext,
): Promise<void> {
    if (wheel.path.endsWith("-none-any.whl")) {
        const file = join(context.image, wheel.path);
        if ((await hashFile(file, "sha256")).toString("hex") !== wheel.sha256) throw wrongHash(file);
        return copyFile(file, join(into, basename(file)));
    }
    await downloadSource(name, version, into, context);
}

export async function fetchNpm(
    { name, version, integrity, path }: NpmComponent,
    into: string,
    context: FetchContext,
): Promise<void> {
    if (path !== undefined) await copyFile(join(context.image, path), join(into, basename(path)));
    else await npm(["pack", "--pack-destination", into, `${name}@${version}`], into, context);
    if (integrity === undefined) return;
    for (const file of await readdir(into))
        if (`sha512-${(await hashFile(join(into, file), "sha512")).toString("base64")}` !== integrity) {
            await rm(join(into, file));
            throw wrongHash(file);
        }
}

/** go checks it against its line of go.sum. */
export async function fetchGo({ name, version, sum }: GoComponent, into: string, context: FetchContext): Promise<void> {
    if (sum === undefined) throw new Error("its hash is not among this computer's pins");
    const work = await mkdtemp(join(tmpdir(), "drydock-module-"));
    try {
        await fetchGoModules([`${name} ${version} ${sum}`], work, context);
        await copyFile(join(work, `${escapedPath(name)}/@v/${escapedPath(version)}.zip`), join(into, `${version}.zip`));
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

const wrongHash = (file: string): Error => new Error(`${basename(file)} does not have its recorded hash`);
