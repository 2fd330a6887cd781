/** Says what is wrong when a page that runs from downloads needs something else and the server does not respond. */
import { msg, type Translatable } from "../../../shared/i18n/message";
import { DrydockError, isAbort } from "../../../shared/errors";
import { secureContext } from "../../../shared/browser/secure-context";
import { siteUrl } from "../../../shared/browser/site";
import type { Bundle } from "../../../sandbox/internet/internet";
import { WORKER_FILE } from "../../offline/paths";

export const NOT_DOWNLOADED = "offline.not-downloaded";

/** The worker of a site above this one on the same origin controls this page too, until it has its own. */
export const hasWorker = (): boolean =>
    secureContext.serviceWorker?.controller?.scriptURL === siteUrl(WORKER_FILE).href;

const notDownloaded = (message: Translatable, advice: Translatable, cause: unknown): DrydockError =>
    new DrydockError(NOT_DOWNLOADED, message, advice, { cause });

/** For the response with a lesson's file. */
export function explainLesson(response: Promise<Response>): Promise<Response> {
    const explained = response.catch((thrown: unknown) => {
        if (!hasWorker() || isAbort(thrown) || thrown instanceof DrydockError) throw thrown;
        throw notDownloaded(
            msg("This lesson is not downloaded, and the server is not responding."),
            msg("Connect to the network, or choose a lesson that you have downloaded."),
            thrown,
        );
    });
    explained.catch(() => undefined); // whoever reads it reports the error
    return explained;
}

/** For a failure to load the studio's code, which no student's download has. */
export function explainStudio(thrown: unknown): never {
    if (!hasWorker()) throw thrown;
    throw notDownloaded(
        msg("The studio is not downloaded, and the server is not responding."),
        msg("Connect to the network and open it once. After that, it works offline."),
        thrown,
    );
}

/** `tell` gets what package managers would not show: they print only the status of a failed response. */
export const explainBundle = (bundle: Bundle, tell: (error: DrydockError) => void): Bundle => ({
    open: (path, signal) =>
        bundle.open(path, signal).catch((thrown: unknown) => {
            if (!hasWorker() || !(thrown instanceof DrydockError && thrown.code === "internet.unreachable"))
                throw thrown;
            const isImage = path.startsWith("internet/hub/");
            const error = notDownloaded(
                isImage
                    ? msg("This image is not downloaded, and the server is not responding.")
                    : msg("This package is not downloaded, and the server is not responding."),
                msg("A download has only what its lesson uses. Connect to the network, then run the command again."),
                thrown,
            );
            // python.lab asks for this list at every install, and does without it
            if (!isImage && path !== "internet/pip/index.json") tell(error);
            throw error;
        }),
});
