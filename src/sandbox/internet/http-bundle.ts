/** The bundle's files from the web server. */
import { DrydockError, isAbort, messageOf } from "../../shared/errors";
import type { Bytes } from "../../shared/bytes/bytes";
import { isContentAddressed } from "../../shared/domain/content-addressed";
import { joinParts } from "../../shared/bytes/split-file";
import { msg } from "../../shared/i18n/message";
import type { Bundle } from "./internet";

/** `base` is the address of the folder that holds image.json, ending in "/". `init`: for every request. */
export function createHttpBundle(base: string, init: RequestInit = {}): Bundle {
    return {
        async open(path, signal) {
            const stored = await request(base, path, { ...init, signal });
            const part = async (path: string) => (await request(base, path, { ...init, signal })).body;
            const { body, split } = await joinParts(path, stored.body, part);
            const bytes = split?.bytes ?? stored.bytes;
            if (bytes !== undefined) return { bytes, body };
            const whole = await new Response(body).blob();
            return { bytes: whole.size, body: whole.stream() as ReadableStream<Bytes> };
        },
    };
}

/** `bytes` is undefined if the host does not tell it, or tells that of the compressed response. */
async function request(
    base: string,
    path: string,
    init: RequestInit,
): Promise<{ bytes: number | undefined; body: ReadableStream<Bytes> }> {
    let response: Response;
    try {
        // release 318b8ed served fixed names as immutable, and browsers hold those copies for a year
        const cache = isContentAddressed(path) ? "default" : "no-cache";
        response = await fetch(new URL(path, base).href, { cache, ...init } as RequestInit);
    } catch (thrown) {
        if (isAbort(thrown)) throw thrown;
        throw new DrydockError(
            "internet.unreachable",
            msg("The web server did not answer {path} ({reason}).", { path, reason: messageOf(thrown) }),
            msg("Check that Drydock's server is still running, then try again."),
            { cause: thrown },
        );
    }
    if (response.status === 404)
        throw new DrydockError(
            "internet.missing",
            msg("The bundle has no file {path}.", { path }),
            msg("Build the VM image again."),
        );
    if (!response.ok || !response.body)
        throw new DrydockError(
            "internet.unreachable",
            msg("The web server answered {path} with status {status}.", { path, status: response.status }),
            msg("Look at the server's output."),
        );
    const length = response.headers.has("Content-Encoding") ? null : response.headers.get("Content-Length");
    return { bytes: length === null ? undefined : Number(length), body: response.body as ReadableStream<Bytes> };
}
