/** Images from a mirror. Pushed and frozen ones come first, and in a lesson the catalogue's. */
import { readAll } from "../../../shared/bytes/bytes";
import { standInText, withoutHowToGet } from "../../../shared/domain/missing-image";
import { DrydockError } from "../../../shared/errors";
import { inEnglish } from "../../../shared/i18n/translate";
import { tellAct } from "../hub/act";
import { algorithmOf, digestOf, parseDigest } from "../hub/digest";
import { hubHosts, mirrorHost, PUSHED_ONLY } from "../hub/hosts";
import { contentOf, imageTypes, indexTypes, longestManifest } from "../hub/manifest";
import { familiar } from "../hub/names";
import { OciError } from "../hub/oci-error";
import type { Internet } from "../internet";
import { NOTE_HEADER, untold } from "../request-events";
import { attempt, fileResponse, statusLine, wordsOf } from "./answers";
import { isMissing, isOtherRegistry, isRegistryHost, RATE_LIMITED, type Mirror } from "./mirror";

const PULL = /^\/v2\/(.+)\/(manifests|blobs)\/([^/]+)$/;

/** Whether a host is a registry that the mirror may ask, besides Docker Hub. `anyRegistry`: as in `MirrorOptions`. */
const isMirrored = (hostname: string, anyRegistry: boolean): boolean =>
    isOtherRegistry(hostname) ||
    (anyRegistry && isRegistryHost(hostname) && !hubHosts.includes(hostname) && !hostname.endsWith(".lab"));

/** The mirror's path for a request that pulls from a registry which it can serve. `path` is decoded. */
export function pulledPath(hostname: string, path: string, anyRegistry = false): string | undefined {
    if (!PULL.test(path)) return undefined;
    const rest = path.slice("/v2/".length);
    if (isMirrored(hostname, anyRegistry)) return `images/${hostname}/${rest}`;
    // docker.io/ghcr.io/… must not make the mirror ask that registry
    return hubHosts.includes(hostname) && !isRegistryHost(rest.split("/", 1)[0]) ? `images/${rest}` : undefined;
}

/** For a login or a push, while any registry is mirrored. The engine pulls in spite of a refused "/v2/". */
export function refuseLoginOrPush({ url, method }: Request): Response | undefined {
    const { hostname, pathname } = new URL(url);
    const isPush = method !== "GET" && method !== "HEAD" && PULL.test(pathname.replace(/uploads\/$/, "uploads"));
    if (!isMirrored(hostname, true) || !(isPush || pathname === "/v2/")) return undefined;
    const words = `This sandbox can pull public images from ${hostname}, but it cannot log in or push there.`;
    return new OciError("DENIED", words, { reason: statusLine(words) }).response(method === "HEAD");
}

/** What the sandbox has for a pull. "unbuilt": its pack is missing. `pushedOnly`: the catalogue does not count. */
export async function hubAnswer(
    internet: Internet,
    { url, signal, headers }: Request,
    pushedOnly = headers.has(PUSHED_ONLY),
): Promise<"own" | "stand-in" | "unbuilt" | "missing"> {
    let standsIn = false as boolean;
    const request = new Request(url, { method: "HEAD", signal, headers: pushedOnly ? { [PUSHED_ONLY]: "1" } : {} });
    const { ok, status } = await internet(request, ({ kind }) => {
        if (kind === "stand-in") standsIn = true;
    });
    if (ok) return standsIn ? "stand-in" : "own";
    return status === 403 || status === 404 ? "missing" : "unbuilt";
}

interface Precedence {
    onServer: boolean;
    standInsOn: () => boolean;
    isFirst: (() => boolean) | undefined;
}

/** For requests that have a `pulledPath`. */
export function mirroredImages(
    internet: Internet,
    mirror: Mirror,
    { onServer, standInsOn, isFirst }: Precedence,
): Internet {
    /** Only a tag chooses an image: whoever has what a digest names has the same bytes. */
    const hubComesFirst = async (request: Request, isTag: boolean): Promise<boolean> => {
        if (isTag && isFirst?.()) return (await hubAnswer(internet, request, true)) === "own";
        const answer = await hubAnswer(internet, request);
        // A lesson must still get its stand-in, or the reason why its pack is missing.
        if (onServer) return answer !== "missing";
        return answer === "own" || (answer === "stand-in" && standInsOn());
    };

    return async (request, tell = untold) => {
        const { hostname, pathname, protocol } = new URL(request.url);
        const { signal, headers } = request;
        const path = pulledPath(hostname, decodeURIComponent(pathname), true)!;
        const [, repository = "", verb, reference = ""] = PULL.exec(path.replace("images/", "/v2/")) ?? [];
        const isOther = !hubHosts.includes(hostname);
        const head = request.method === "HEAD";
        const isTag = verb === "manifests" && !parseDigest(reference);
        const image = `${familiar(repository)}:${reference}`;
        const note = (words: string): Record<string, string> =>
            isTag && isFirst ? { [NOTE_HEADER]: statusLine(words) } : {};
        let failure: DrydockError | undefined;

        // a push would skip the layer, which the sandbox's hub would then lack
        const mayBePush = head && verb === "blobs" && !isOther && hostname !== mirrorHost;
        /** Needs neither TLS nor a token. */
        const plainUrl = `http://${isOther ? hostname : mirrorHost}${pathname}`;
        if (!mayBePush && !(await hubComesFirst(new Request(plainUrl, { signal, headers }), isTag))) {
            // encryption costs an emulated CPU ten times as much as the transfer, and the digest proves a blob anyway
            if (verb === "blobs" && !head && protocol === "https:")
                return new Response(null, { status: 307, headers: { Location: plainUrl } });
            const found = await attempt(mirror.open(path, signal));
            if (!(found instanceof DrydockError)) {
                const does = head ? "look" : "get";
                tell({ kind: "mirrored" });
                if (verb === "blobs") {
                    tellAct(tell, { verb: "blob", repository, digest: reference, does });
                    return fileResponse(request, found, {
                        "Content-Type": "application/octet-stream",
                        "Docker-Content-Digest": reference,
                    });
                }
                const bytes = await readAll(found.body, longestManifest);
                const type = typeOf(bytes);
                const asked = parseDigest(reference);
                const manifest = head ? undefined : contentOf(bytes, type);
                tellAct(tell, { verb: "manifest", repository, reference, does, manifest });
                return new Response(head ? null : bytes, {
                    headers: {
                        ...note(`${image} is the real image, from the mirror.`),
                        "Content-Type": type,
                        "Content-Length": String(bytes.byteLength),
                        "Docker-Content-Digest": digestOf(bytes, asked && algorithmOf(asked)),
                    },
                });
            }
            failure = found;
        }

        let missing = "";
        let substitute = `${image} is Drydock's own build, from the catalogue.`;
        const own = await internet(request, told => {
            if (told.kind === "missing-image") missing = `\n${withoutHowToGet(told.image.words)}`;
            if (told.kind === "stand-in") substitute = inEnglish(standInText(told.standIn));
            tell(told);
        });
        if (own.ok && failure)
            for (const header of Object.entries(note(`${substitute} ${failure.message}`))) own.headers.set(...header);
        if (!failure || (own.status !== 403 && own.status !== 404)) return own;
        if (isMissing(failure) && !isOther && !isTag) return own;
        const hint = isTag ? ` Check the spelling of ${image}.` : "";
        const words = (isMissing(failure) ? failure.message + hint : wordsOf(failure)) + missing;
        // BuildKit asks with HEAD, and shows the first status line that is not a 404's. It would retry a 429.
        const status = hostname === mirrorHost || (isOther && head) ? 403 : 404;
        const code = failure.code === RATE_LIMITED ? "TOOMANYREQUESTS" : status === 403 ? "DENIED" : "MANIFEST_UNKNOWN";
        return new OciError(code, words, { status, reason: statusLine(words) }).response(head);
    };
}

/** Only OCI's manifests may leave out their type. */
export function typeOf(manifest: Uint8Array): string {
    const { mediaType, manifests } = JSON.parse(new TextDecoder().decode(manifest)) as Record<string, unknown>;
    return typeof mediaType === "string" ? mediaType : manifests ? indexTypes[0] : imageTypes[0];
}
