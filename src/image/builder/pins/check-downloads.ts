/** For a build that must not re-pin: a pin that Debian has replaced fails only the stage that downloads it. */
import { DrydockError } from "../../../shared/errors";
import { checkAvailable, type Debian, type Versions } from "./debian";

/** The same mirror, whose downloads reject with "image.version-gone" if it lacks one of their versions. */
export function checkingDownloads(debian: Debian): Debian {
    return {
        ...debian,
        async download(versions, folder) {
            check(versions, await debian.available());
            await debian.download(versions, folder);
        },
        async downloadSource(name, version, folder) {
            const offered = await debian.sourceVersions(name);
            const nearest = offered.includes(version) ? version : offered[0];
            const source = `${name} (source)`;
            check({ [source]: version }, new Map(nearest === undefined ? [] : [[source, { version: nearest }]]));
            await debian.downloadSource(name, version, folder);
        },
    };
}

function check(pinned: Versions, available: ReadonlyMap<string, { version: string }>): void {
    try {
        checkAvailable(pinned, available);
    } catch (thrown) {
        const { code, message } = thrown as DrydockError;
        throw new DrydockError(
            code,
            message,
            "On the server, run `npm run drydock -- image build --all` outside class hours. It pins Debian's current versions and may rebuild the whole image. The packs that are built keep working until then.",
        );
    }
}
