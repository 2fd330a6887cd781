/** The image of a published site, which `image use` takes, and `start` if a setting names the site. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { DrydockError } from "../../shared/errors";
import { interrupted } from "../../shared/node/interrupted";
import { root } from "../../shared/node/project";
import { createReporter, megabytes } from "../../image/builder/stage-runner/reporter";
import { makeCurrent, openImage, type BuiltImage } from "../../image/store/current-image";
import { originOf } from "../../image/store/image-origin";
import { storedImages } from "../../image/store/stored-images";
import { isAddress, openSource, type SiteSource } from "../../hosting/site/image-use/source";
import { readList, takeImage } from "../../hosting/site/image-use/take-image";
import { fixedImage } from "./fixed-image";

/** Milliseconds for which a computer that has an image waits for the site to say whether it has a newer one. */
const PATIENCE = 3_000;

/** From DRYDOCK_SITE, where "none" turns the setting off, or else from `config.site` in package.json. */
export function configuredSite(project = root): SiteSource | undefined {
    const { DRYDOCK_SITE } = process.env;
    if (DRYDOCK_SITE) return DRYDOCK_SITE === "none" ? undefined : openSource(DRYDOCK_SITE);
    const { config } = JSON.parse(readFileSync(join(project, "package.json"), "utf8")) as {
        config?: { site?: string };
    };
    if (!config?.site) return undefined;
    return openSource(isAddress(config.site) ? config.site : resolve(project, config.site));
}

/** Makes it the current image, and shows the download on the terminal. Rejects as `takeImage` does. */
export async function downloadImage(source: SiteSource): Promise<BuiltImage> {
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

/**
 * Makes the site's latest image the current one. If that fails, an image that was taken earlier will do; without one it
 * rejects as `takeImage` does.
 */
export async function followSite(source: SiteSource): Promise<void> {
    const earlier = await takenEarlier(source);
    try {
        const latest = earlier && (await readList(source, AbortSignal.timeout(PATIENCE))).image;
        if (!earlier || latest !== earlier.id) {
            console.error(`Taking the VM image of ${source.name} ...`);
            await downloadImage(source);
            return;
        }
    } catch (thrown) {
        const isKnown = thrown instanceof DrydockError;
        if (isKnown && thrown.code === "image.interrupted") throw thrown;
        if (!earlier) throw isKnown ? withWayOut(thrown) : thrown;
        const why = isKnown ? thrown.message : `${source.name} does not respond.`;
        console.error(`${why}\nDrydock uses the VM image that it took earlier.`);
    }
    await makeCurrent(earlier.id);
}

/** The current one if it was taken from any site, since `image use` may have had a copy; else the latest from this site. */
async function takenEarlier({ name }: SiteSource): Promise<BuiltImage | undefined> {
    const current = await fixedImage();
    if (current) return current;
    for (const { id, folder } of await storedImages())
        if ((await originOf(folder)) === name) return openImage(id).catch(() => undefined); // damaged: it is taken again
    return undefined;
}

const withWayOut = ({ code, message, advice, cause }: DrydockError): DrydockError =>
    new DrydockError(
        code,
        message,
        `${advice}\n${process.env.DRYDOCK_SITE ? "DRYDOCK_SITE" : "config.site in package.json"} names this site. To build the image here instead, set DRYDOCK_SITE to "none".`,
        { cause },
    );
