/** The mirror of the server that the page came from. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError, isAbort } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { MIRROR_PATH, notMirrored, RATE_LIMITED, type Mirror } from "./mirror";

/** `site`: the page's address. */
export function createHttpMirror(site: URL | string): Mirror {
    return {
        async open(path, signal) {
            const parts = path.split("/");
            // the guest chooses the path, and must not get at the server's other routes with it
            if (parts.some(part => /^\.{0,2}$/.test(part))) throw notMirrored("The mirror has no such file.");
            let response: Response;
            try {
                response = await fetch(new URL(MIRROR_PATH + parts.map(encodeURIComponent).join("/"), site), {
                    headers: { "X-Drydock": "mirror" },
                    signal,
                });
            } catch (thrown) {
                if (isAbort(thrown)) throw thrown;
                throw new DrydockError(
                    "mirror.no-server",
                    msg("The mirror's server does not respond."),
                    msg("Try again."),
                    {
                        cause: thrown,
                    },
                );
            }
            if (response.status === 404) throw notMirrored((await response.text()).trim());
            if (!response.ok)
                throw new DrydockError(
                    response.status === 429 ? RATE_LIMITED : "mirror.failed",
                    (await response.text()).trim(),
                    "",
                );
            const length = response.headers.has("Content-Encoding") ? null : response.headers.get("Content-Length");
            return {
                bytes: length === null ? undefined : Number(length),
                body: response.body as ReadableStream<Bytes>,
            };
        },
    };
}
