/** Images from a mirror. The hub's own and pushed ones come first. */
import { readAll } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { tellAct } from "../hub/act";
import { algorithmOf, digestOf, parseDigest } from "../hub/digest";
import { hubHosts, mirrorHost } from "../hub/hosts";
import { contentOf, imageTypes, indexTypes, longestManifest } from "../hub/manifest";
import { OciError } from "../hub/oci-error";
import type { Internet } from "../internet";
import { untold } from "../request-events";
import { attempt, fileResponse, statusLine, wordsOf } from "./answers";
import { isMissing, isOtherRegistry, RATE_LIMITED, type Mirror } from "./mirror";

const PULL = /^\/v2\/(.+)\/(manifests|blobs)\/([^/]+)$/;

/** More than the images that an engine pulls at a time. */
const MOST_PROBLEMS = 100;

/** The mirror's path for a request that pulls from a registry which it can serve. `path` is decoded. */
export function pulledPath(hostname: string, path: string): string | undefined {
    if (!PULL.test(path)) return undefined;
    const rest = path.slice("/v2/".length);
    if (isOtherRegistry(hostname)) return `images/${hostname}/${rest}`;
    // docker.io/ghcr.io/… must not get the image of that registry
    return hubHosts.includes(hostname) && !isOtherRegistry(rest.split("/", 1)[0]) ? `images/${rest}` : undefined;
}

/** For requests that have a `pulledPath`. */
export function mirroredImages(
    internet: Internet,
    mirror: Mirror,
    onServer: boolean,
    standInsFirst: () => boolean,
): Internet {
    /** Why the mirror gave no such image. The engine shows only the response to its second request, to Docker Hub. */
    const problems = new Map<string, DrydockError>();

    const hubHas = async ({ url, signal }: Request): Promise<boolean> => {
        let standsIn = false as boolean;
        const { ok, status } = await internet(new Request(url, { method: "HEAD", signal }), ({ kind }) => {
            if (kind === "stand-in") standsIn = true;
        });
        // A lesson must still get its stand-in, or the reason why its pack is missing.
        if (onServer) return status !== 403 && status !== 404;
        // A mirrored image lacks the sandbox's settings, so its pip, npm or apk fails where the stand-in's works.
        return ok && (!standsIn || standInsFirst());
    };

    return async (request, tell = untold) => {
        const { hostname, pathname } = new URL(request.url);
        const path = pulledPath(hostname, decodeURIComponent(pathname))!;
        const [, repository = "", verb, reference = ""] = PULL.exec(path.replace("images/", "/v2/")) ?? [];
        const isOther = isOtherRegistry(hostname);
        const head = request.method === "HEAD";

        if ((hostname === mirrorHost || isOther) && !(await hubHas(request))) {
            problems.delete(path);
            const found = await attempt(mirror.open(path, request.signal));
            if (!(found instanceof DrydockError)) {
                const does = head ? "look" : "get";
                tell({ kind: "mirrored" });
                if (verb === "blobs") {
                    tellAct(tell, { verb: "blob", repository, digest: reference, does });
                    const headers = { "Content-Type": "application/octet-stream", "Docker-Content-Digest": reference };
                    return fileResponse(request, found, headers);
                }
                const bytes = await readAll(found.body, longestManifest);
                const type = typeOf(bytes);
                const asked = parseDigest(reference);
                const manifest = head ? undefined : contentOf(bytes, type);
                tellAct(tell, { verb: "manifest", repository, reference, does, manifest });
                return new Response(head ? null : bytes, {
                    headers: {
                        "Content-Type": type,
                        "Content-Length": String(bytes.byteLength),
                        "Docker-Content-Digest": digestOf(bytes, asked && algorithmOf(asked)),
                    },
                });
            }
            // the sandbox's own response for another registry blames the lack of a network
            if (isOther || !isMissing(found)) problems.set(path, found);
            if (problems.size > MOST_PROBLEMS) problems.delete(problems.keys().next().value!);
        }

        let missing = "";
        const own = await internet(request, told => {
            if (told.kind === "missing-image") missing = ` ${told.image.words}`;
            tell(told);
        });
        const problem = problems.get(path);
        if (problem === undefined || (own.status !== 403 && own.status !== 404)) return own;
        const words = (isMissing(problem) ? problem.message : wordsOf(problem)) + missing;
        // BuildKit asks with HEAD, and shows the first status line that is not a 404's. It would retry a 429.
        const status = hostname === mirrorHost || (isOther && head) ? 403 : 404;
        const code = problem.code === RATE_LIMITED ? "TOOMANYREQUESTS" : status === 403 ? "DENIED" : "MANIFEST_UNKNOWN";
        return new OciError(code, words, { status, reason: statusLine(words) }).response(head);
    };
}

/** Only OCI's manifests may leave out their type. */
export function typeOf(manifest: Uint8Array): string {
    const { mediaType, manifests } = JSON.parse(new TextDecoder().decode(manifest)) as Record<string, unknown>;
    return typeof mediaType === "string" ? mediaType : manifests ? indexTypes[0] : imageTypes[0];
}
