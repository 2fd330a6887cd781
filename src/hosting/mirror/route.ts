/** The mirror as a part of the page's server. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { DrydockError } from "../../shared/errors";
import { sendFile } from "../../shared/node/file-serving/files";
import { wordsOf } from "../../sandbox/internet/mirror/answers";
import { isMissing, MIRROR_PATH, RATE_LIMITED } from "../../sandbox/internet/mirror/mirror";
import { isLoopbackHost } from "../../shared/domain/loopback";
import type { ServerOptions } from "../server/server";
import type { PullThrough } from "./pull-through";

/** Without a mirror, no route and no field in config.json. `isPersonal`: the page asks its user before it uses the mirror. */
export function servedMirror(
    mirror: PullThrough | undefined,
    isPersonal = false,
): Pick<ServerOptions, "routes" | "config"> {
    if (!mirror) return {};
    return {
        routes: { [`/${MIRROR_PATH}`]: (request, response) => answer(mirror, isPersonal, request, response) },
        config: isPersonal ? { mirrorOffer: true } : { mirror: true },
    };
}

async function answer(
    mirror: PullThrough,
    isPersonal: boolean,
    request: IncomingMessage,
    response: ServerResponse,
): Promise<void> {
    const plain = (status: number, text: string) =>
        void response
            .writeHead(status, { "Content-Type": "text/plain; charset=utf-8", "Cache-Control": "no-store" })
            .end(`${text}\n`);
    if (request.method !== "GET") {
        response.setHeader("Allow", "GET");
        return plain(405, "The mirror is read-only.");
    }
    // Another site's page cannot set this header, nor can a link: so no package's file opens in the page's origin.
    if (request.headers["x-drydock"] === undefined) return plain(403, "Only Drydock's page can use the mirror.");
    // another site can point a name of its own at this computer, and a proxy can bring other people here
    if (isPersonal && (!isLoopbackHost(request.headers.host) || "x-forwarded-for" in request.headers))
        return plain(
            403,
            "This mirror is only for the computer that it runs on. For others, start the server with --mirror.",
        );
    try {
        const file = await mirror.file(decodeURIComponent((request.url ?? "").slice(MIRROR_PATH.length + 1)));
        await sendFile(request, response, file, { cache: "revalidate" });
    } catch (thrown) {
        if (thrown instanceof URIError) return plain(404, "The mirror has no such file.");
        if (!(thrown instanceof DrydockError)) throw thrown;
        if (isMissing(thrown)) return plain(404, thrown.message);
        return plain(thrown.code === RATE_LIMITED ? 429 : 502, wordsOf(thrown));
    }
}
