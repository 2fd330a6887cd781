/** For a build that must not re-pin, because it only adds to the image of a running server. */
import { DrydockError } from "../../../shared/errors";
import type { Debian } from "./debian";

/** The same archive, whose "image.version-gone" says what to do on a server. */
export const checkingDownloads = (debian: Debian): Debian => ({
    ...debian,
    files: versions => debian.files(versions).catch(advise),
    download: (versions, folder) => debian.download(versions, folder).catch(advise),
});

function advise(thrown: unknown): never {
    if (!(thrown instanceof DrydockError) || thrown.code !== "image.version-gone") throw thrown;
    throw new DrydockError(
        thrown.code,
        thrown.message,
        "On the server, run `npm run drydock -- image build --all` outside class hours. It pins Debian's current versions and may rebuild the whole image. The packs that are built keep working until then.",
    );
}
