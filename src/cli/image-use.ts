/** `image use` */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DrydockError } from "../base/errors";
import { imagesFolder } from "../host/cache";
import { makeCurrent, openImage, type BuiltImage } from "../host/current-image";
import { interrupted } from "../host/interrupted";
import { usage } from "../host/usage";
import { createReporter, megabytes } from "../image-builder/workshop/reporter";
import { openSource } from "../site/take/source";
import { takeImage } from "../site/take/take-image";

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
