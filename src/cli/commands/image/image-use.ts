/** `image use` */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { imagesFolder } from "../../../shared/node/cache";
import { makeCurrent, openImage, type BuiltImage } from "../../../image/store/current-image";
import { interrupted } from "../../../shared/node/interrupted";
import { usage } from "../../../shared/node/usage";
import { createReporter, megabytes } from "../../../image/builder/stage-runner/reporter";
import { openSource } from "../../../hosting/site/image-use/source";
import { takeImage } from "../../../hosting/site/image-use/take-image";

export async function useImage(argv: string[]): Promise<number> {
    const [named, ...others] = argv;
    if (!named || others.length > 0 || named.startsWith("-"))
        throw usage("image", "use takes one folder or address of a site, or the id of an image in the cache");
    const isCached = /^[\w-]+$/.test(named) && existsSync(join(imagesFolder(), named));
    const { id, folder, manifest } = isCached ? await choose(named) : await take(named);
    console.log(`Drydock uses the VM image ${id} now: ${folder}`);
    if (manifest.packs) console.log(`Its packs: ${manifest.packs.map(pack => pack.name).join(", ")}`);
    return 0;
}

async function choose(id: string): Promise<BuiltImage> {
    const image = await openImage(id);
    await makeCurrent(id);
    return image;
}

async function take(named: string): Promise<BuiltImage> {
    const source = openSource(named);
    const stop = new AbortController();
    const advice = "Run the command again: it continues where it stopped.";
    void interrupted().then(() => stop.abort(new DrydockError("image.interrupted", "Interrupted.", advice)));
    const report = createReporter(process.stderr);
    const line = report.begin("download");
    try {
        const { image, fetched } = await takeImage(source, {
            signal: stop.signal,
            report,
            progress: (done, total) => line.progress(`${megabytes(done)} of ${megabytes(total)}`),
        });
        line.done("built");
        report.note(`  Verified every file; ${megabytes(fetched)} came from ${source.name}`);
        return image;
    } catch (thrown) {
        line.failed();
        report.note("  The current image is unchanged.");
        throw thrown;
    } finally {
        report.end();
    }
}
